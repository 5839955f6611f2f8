import java.util.List;

/** Server 2 is elected without the entry that servers 0 and 1 have committed. */
record Raft(int id, long currentTerm, Integer votedFor, long commitIndex, Role role, List<Entry> log) {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Entry(long term, Object command) {}

    // TRACE

    public static void main(String[] arguments) {
        List<Entry> empty = List.of(), full = List.of(new Entry(1, "x=\"3\""));
        for (int id = 0; id < 3; id++) {
            new Raft(id, 0, null, 0, Role.FOLLOWER, empty).trace("InitState");
        }
        List.of(
            new Raft(0, 1, 0, 0, Role.LEADER, full),
            new Raft(1, 1, 0, 0, Role.FOLLOWER, full),
            new Raft(0, 1, 0, 1, Role.LEADER, full),
            new Raft(2, 2, 2, 0, Role.CANDIDATE, empty),
            new Raft(1, 2, 2, 0, Role.FOLLOWER, full),
            new Raft(2, 2, 2, 0, Role.LEADER, empty)
        ).forEach(server -> server.trace("State"));
    }
}
