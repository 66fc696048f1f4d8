//! The order of the clients' requests in the transaction run.
//!
//! The order of simultaneous requests decides which random delays each request gets, and therefore
//! the measured latencies. Published links depend on the order that this heapsort produces, so no
//! other sort can replace it.

use sim::Input;

/// Sorts the requests by time.
pub fn sort(requests: &mut [Input]) {
    for parent in (0..requests.len() / 2).rev() {
        sift_down(requests, parent);
    }
    for end in (0..requests.len()).rev() {
        requests.swap(0, end);
        sift_down(&mut requests[..end], 0);
    }
}

/// Moves the request at `parent` down the heap until none of its children is later.
fn sift_down(heap: &mut [Input], mut parent: usize) {
    while 2 * parent + 1 < heap.len() {
        let (left, right) = (2 * parent + 1, 2 * parent + 2);
        let later = if right < heap.len() && heap[left].at < heap[right].at { right } else { left };
        if heap[later].at <= heap[parent].at {
            break;
        }
        heap.swap(parent, later);
        parent = later;
    }
}
