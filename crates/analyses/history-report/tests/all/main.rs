//! Imported histories, from their text to the result.

mod ambiguity;
mod counters_and_sets;
mod display;
mod doubts;
mod guesses;
mod queues;
mod reading;
mod real_histories;
mod refusals;
mod results;
mod sequence;
