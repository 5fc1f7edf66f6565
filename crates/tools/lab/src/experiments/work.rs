//! [`Work`]: all that a worker needs to know about an experiment.

use crate::experiments::causes::Causes;
use crate::experiments::published::Reproduction;
use crate::experiments::search::Search;
use crate::experiments::sweep::Sweep;
use crate::experiments::{Address, Experiment, Tool};
use consistory_session::SessionError;
use consistory_session::scenario::{register_observations, slices::complete};
use serde::{Deserialize, Serialize};

/// The description of an experiment. Equal descriptions give equal results.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// The experiment at an [`Address`].
    Address(String),
    /// The search for a counterexample on random clusters.
    Counterexample {
        /// The protocol's id.
        protocol: String,
        /// The ids of the mutants.
        mutants: Vec<String>,
    },
}

impl Work {
    /// Describes the experiment at an address, whichever chart that names.
    pub fn at(address: &Address) -> Self {
        Self::Address(address.canonical().with("chart", None::<&str>).to_string())
    }

    /// Checks the description and its limits, and returns the experiment without any results.
    pub fn plan(&self) -> Result<Box<dyn Experiment>, SessionError> {
        complete(self.plan_in_slices())
    }

    /// Does the same in slices, because a search first simulates its run.
    pub async fn plan_in_slices(&self) -> Result<Box<dyn Experiment>, SessionError> {
        register_observations();
        let address = &match self {
            Self::Address(url) => Address::parse(url)?,
            Self::Counterexample { protocol, mutants } => return Ok(Box::new(Search::for_mutants(protocol, mutants)?)),
        };
        Ok(match address.tool {
            Tool::Sweep => Box::new(Sweep::new(address)?),
            Tool::Find => Box::new(Search::for_goal(address).await?),
            Tool::Causes => Box::new(Causes::new(address).await?),
            Tool::Published => Box::new(Reproduction::new(address)?),
        })
    }
}

impl Address {
    /// Checks a sweep as [`Work::plan`] does. Also checks its chart, and executes the first seed of each combination.
    pub fn check_sweep(&self) -> Result<(), SessionError> {
        Sweep::new(self)?.check(self.get("chart"))
    }
}
