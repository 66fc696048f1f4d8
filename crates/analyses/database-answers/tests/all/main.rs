//! The tests of the database models, and of the answers that come from them.

mod approximations;
mod content;
mod cosmos;
mod detectors;
mod elected;
mod evidence;
mod faults;
mod kafka;
mod labels;
mod leaderless;
mod mongodb;
mod mysql;
mod pasted;
mod pasted_doubts;
mod pasted_wrapping;
mod pictures;
mod random_run;
mod real_comparison;
mod real_record;
mod released;
mod remedies;
mod rules;
mod scripted;
mod search;
mod supervised;
mod support;
