package lockstep.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * Lets a follower enter its leader's term as soon as it begins to catch up, as a follower does that
 * joins the live log.
 *
 * <p>Aeron leaves it in its old term until it executes the entry that begins the new one, which must
 * be committed first. But the leader counts an acknowledgement from an older term only up to the end
 * of that term (RaftRules, rule 2). If the majority depended on this follower, each would wait for
 * the other for ever. The follower also notes the term in its recording log, so that the entries it
 * acknowledges have their true term in the next election.
 *
 * <p>Threads: the sequencer's.
 */
final class CatchUpTerm {
  private final ConsensusModule.Context context;
  private final Object agent;
  private final Field election;
  private final Field leadersTerm;
  private final Field termOfLog;
  private final Method noteLeadersTerm;
  private final Method enterTerm;

  CatchUpTerm(final ConsensusModule module) throws ReflectiveOperationException {
    context = module.context();
    agent = Internals.agentOf(module);
    election = Internals.field(agent.getClass(), "election");
    leadersTerm = Internals.field(election.getType(), "leadershipTermId");
    termOfLog = Internals.field(election.getType(), "logLeadershipTermId");
    noteLeadersTerm = Internals.method(election.getType(), "updateRecordingLog", long.class);
    enterTerm = Internals.method(agent.getClass(), "leadershipTermId", long.class);
  }

  /** Call this before each turn during an election. */
  void beforeTurn() throws ReflectiveOperationException {
    if (context.electionStateCounter().get() != ElectionState.FOLLOWER_CATCHUP.code()) {
      return;
    }
    final Object current = election.get(agent);
    final long term = leadersTerm.getLong(current);
    if (termOfLog.getLong(current) < term) {
      // Older terms are replicated before the catch-up, so this one begins where the catch-up does.
      noteLeadersTerm.invoke(current, context.clusterClock().timeNanos());
    }
    if (context.leadershipTermIdCounter().get() < term) {
      enterTerm.invoke(agent, term);
    }
  }
}
