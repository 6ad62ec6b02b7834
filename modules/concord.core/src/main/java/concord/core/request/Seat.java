package concord.core.request;

/// A place in the cluster. It can be reserved for an address before any member runs there (ADR 29).
///
/// @param number identifies a seat that was reserved; 0 for any other
/// @param name the member that has taken it; empty while it is vacant
/// @param address the Raft address at which the member is expected; empty if there is none
/// @param votes false for a learner
public record Seat(long number, String name, String address, boolean votes) {

    /// The seat of a standalone member.
    public static Seat alone(String name) {
        return new Seat(0, name, "", true);
    }

    /// Whether its member has yet to start.
    public boolean isVacant() {
        return name.isEmpty();
    }

    /// Whether both describe one seat, perhaps at different times.
    public boolean isSameAs(Seat other) {
        return number == other.number && (number != 0 || name.equals(other.name));
    }

    /// A copy with another address.
    public Seat at(String next) {
        return new Seat(number, name, next, votes);
    }
}
