//! Integration tests: golden transcripts, links, scenario texts, branches, topics and hostile input.

mod boards;
mod branches;
mod comparisons;
mod convergence;
mod custom_comparisons;
mod custom_text;
mod decoders;
mod diff;
mod explain;
mod gallery;
mod golden_links;
mod guide;
mod imported;
mod links;
mod mangled;
mod notable;
mod pictures;
mod properties;
mod protocol_statements;
mod routing;
mod rules;
mod saved;
mod spacetime;
mod statements;
mod topics;
mod verdicts;
