//! Orders the list of requests: each stands where it was last sent.

use flotilla_explain::{Explained, Run};

use crate::session::view::RequestView;

/// A request moves to the end when the user retries it. If its client tries again by itself, it passes only the requests
/// that have ended, so that open ones do not keep changing places.
pub(crate) fn in_list_order(mut requests: Vec<RequestView>, run: &Run) -> Vec<RequestView> {
    let ends = Vec::from_iter(requests.iter().filter_map(|request| request.record.ended));

    requests.sort_by_cached_key(|request| {
        let number = request.record.number;
        let press = run.last_retry(number).unwrap_or(request.record.asked);
        let attempt = run.witness().operation_history(number).tried;
        let earlier_ends = ends.iter().copied().filter(|&end| Some(end) < attempt);
        (earlier_ends.fold(press, Ord::max), request.pressed, number)
    });
    requests
}
