//! Makes the views that depend on the simulated run alone.

pub(crate) mod cluster_views;
pub(crate) mod featured;
pub(crate) mod flights;
pub(crate) mod log_views;
pub(crate) mod requests;
pub(crate) mod view_cache;
