package barnabas.docs;

import akka.actor.typed.ActorRef;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;

/** The example of docs/guides/journal.md. {@link JournalDocsTest} runs it, and compares it with the page. */
// begin
final class Basket extends EventSourcedBehavior<Basket.Add, String, String> {
    record Add(String article, ActorRef<String> replyTo) {}

    Basket(String customer) {
        super(PersistenceId.of("basket", customer));
    }

    @Override
    public String emptyState() {
        return "";
    }

    @Override
    public CommandHandler<Add, String, String> commandHandler() {
        return (content, add) -> Effect().persist(add.article()).thenReply(add.replyTo(), after -> after);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
        return (content, article) -> (content + " " + article).strip();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(100, 2).withDeleteEventsOnSnapshot();
    }
}
// end
