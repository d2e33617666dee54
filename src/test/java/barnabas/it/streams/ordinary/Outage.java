package barnabas.it.streams.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.SendProducer;

/** The broker is away. This case runs with both kinds of {@link Durations}, and needs the broker for itself. */
final class Outage extends Programs {
    Outage(Setup setup) {
        super(setup);
    }

    @Case
    void aSendProducerThatWasCreatedDuringAnOutageWorksAfterIt() throws Exception {
        output.create(1);
        boolean real = setup.durations() == Durations.REAL;
        configure(real ? "" : "barnabas.client.connection.bootstrap-timeout = 2s");
        setup.broker().kill();
        SendProducer<String, String> producer = new SendProducer<>(producer(), system());
        Thread.sleep(real ? 30_000 : 2_500);
        setup.broker().start();

        got(producer.send(output.record(0)));
        got(producer.close());
        assertThat(output.values()).containsExactly("0");
    }
}
