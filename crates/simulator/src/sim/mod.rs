//! The simulator of a cluster: virtual time, network, disks, clients, proxy and chaos.
//!
//! [`World`] is a value, made from a [`Config`] and a seed; it reads no clock and no file. The
//! safety checks, exports and digests of a run use nothing but [`World::happenings`].

mod action;
mod chaos;
mod chosen_timeout;
mod client;
mod clock;
mod config;
mod digest;
mod disk;
mod disruption;
mod event;
mod facts;
mod forwarding;
mod host;
mod intermittence;
mod intervals;
pub mod kv;
mod lab_clients;
mod legs;
mod load;
mod members;
mod network;
mod nodes;
pub mod obstacle;
mod preconditions;
mod proxy;
mod queue;
mod random;
mod recording;
mod regions;
mod replay;
mod requests;
mod retries;
mod sender;
mod server;
mod servers;
mod service;
mod world;

pub use action::{
    Action, Activity, ENDLESS, Heal, LoadConfig, MessageFilter, NetworkChange, NodeChange,
};
pub use client::{
    Client, OPERATIONS_KEPT, OperationFailure, OperationRecord, Outcome, OutcomeCounts,
};
pub use clock::ClockRate;
pub use config::{
    ClientsConfig, Config, DiskConfig, Distance, NetworkConfig, Probability, ProxyConfig,
    RaftConfig, RaisedTerms, ReadFrom, ReadMode, SpanRange, StartState,
};
pub use digest::Digest;
pub use event::{
    EventId, Happening, LossCause, MessageHead, MessageSummary, NetworkConditions, OperationStep,
    SnapshotHead,
};
pub use facts::{Aspect, EventKind, Importance, Site};
pub use host::Host;
pub use intermittence::{Intermittence, IntermittentStep, PERIOD_MIN};
pub use lab_clients::{
    CONNECT_TIMEOUT, ClientEvent, ClientFinding, ClientLetter, LabClient, RequestTrail,
    SearchStatus, SearchWait, longest_pause,
};
pub use legs::{Leg, LegEnd, LegLoad, OperationAnswer};
pub use network::{Flight, HOLD};
pub use proxy::{DeclineReason, DeclinedHint, SearchAttempts};
pub use random::Stream;
pub use recording::{
    Coverage, LogChange, NodeEvent, NodeState, Observation, Observed, ObservedMessage,
    RecordedCommand, Recording,
};
pub use regions::{ClientRegion, Region, RegionName, Regions};
pub use requests::{REQUESTS_MAX, RequestState};
pub use retries::first_copy;
pub use sender::Sender;
pub use server::{ArmedTimer, Server, Unwritten, are_lookalikes};
pub use world::{StartingWrite, World, is_starting_entry};
