/**
 * What all coordinators share. Each replica of a coordinator's topic has an actor beside it, which serves a {@link barnabas.coordinator.StateMachine} while the replica is the leader.
 */
@NullMarked
package barnabas.coordinator;

import org.jspecify.annotations.NullMarked;
