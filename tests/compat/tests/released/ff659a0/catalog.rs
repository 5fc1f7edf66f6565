//! The public items of `consistory-catalog`.

paths!(consistory_catalog: Article CHINESE_ARTICLES CHINESE_GLOSSARY ENGLISH_ARTICLES ENGLISH_GLOSSARY Execution Family
    Hit HitKind Index Line LineKind Listing ListingError Mention QUERY_MAX QueryTooLong Section Term TermLinker families
    find_terms systems_of thumbnail_of);

use consistory_catalog as api;

fn root() {
    fields!(api::Article: protocol title summary pseudocode sections);
    fields!(api::Execution: count index values has_held);
    fields!(api::Family: title protocols);
    fields!(api::Hit: kind id title protocol summary address);
    methods!(api::HitKind: id);
    variants!(api::HitKind: Protocol Term Comparison Scenario Parameter);
    methods!(api::Index: new search entries);
    methods!(api::Line: describe);
    fields!(api::Line: code depth kind marker template mutants);
    variants!(api::LineKind: Procedure Condition Else Block Statement);
    methods!(api::Listing: executions parse lines procedures);
    fields!(api::ListingError: code remedy);
    fields!(api::Mention: range term);
    fields!(api::Section: title html has_pseudocode);
    methods!(api::Term: aliases applies_to protocols names);
    fields!(api::Term: id name definition address);
    methods!(api::TermLinker: new for_protocol);
    let _ = api::TermLinker::link as fn(_, _, fn(&_, &_) -> _) -> _;
}
