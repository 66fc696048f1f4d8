//! Replicated stores, their clients, and the services in front of them.

pub mod any;
pub mod client;
pub mod decider;
pub mod dynamo;
pub mod epaxos;
pub mod lazy;
pub mod levels;
pub mod lock;
pub mod modes;
pub mod pnuts;
pub mod raft;
pub mod register;
pub mod services;
pub mod txn;
