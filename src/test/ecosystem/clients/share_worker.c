/*
 * share_worker BROKERS MODE JOBS RESULTS: handles numbered jobs with librdkafka's share consumer, until it gets SIGTERM.
 * The group has the name of the topic JOBS. For each job, it writes a result into the topic RESULTS.
 *
 * MODE is "implicit" or "explicit". In the second one, each fiftieth job is released at first, and each fifth of those
 * is then rejected.
 */
#include <librdkafka/rdkafka.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FAILS_AT_FIRST 50
#define FAILS_ALWAYS 250

static volatile sig_atomic_t stopping;

static void stop(int number) {
    stopping = 1;
}

static void require(int condition, const char *problem) {
    if (!condition) {
        fprintf(stderr, "%s\n", problem);
        exit(1);
    }
}

static void set(rd_kafka_conf_t *settings, const char *name, const char *value) {
    char problem[512];
    require(rd_kafka_conf_set(settings, name, value, problem, sizeof problem) == RD_KAFKA_CONF_OK, problem);
}

static void check(rd_kafka_resp_err_t error) {
    require(!error, rd_kafka_err2str(error));
}

static void check_delivery(rd_kafka_t *producer, const rd_kafka_message_t *result, void *unused) {
    check(result->err);
}

static void report(rd_kafka_t *producer, const char *topic, int job, const char *outcome) {
    char result[64];
    size_t length = snprintf(result, sizeof result, "%d %s", job, outcome);
    check(rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_VALUE(result, length),
                            RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END));
}

static rd_kafka_share_AcknowledgeType_t handle(const rd_kafka_message_t *message, int may_fail, rd_kafka_t *producer,
                                               const char *results) {
    char text[16];
    snprintf(text, sizeof text, "%.*s", (int) message->len, (const char *) message->payload);
    int job = atoi(text);
    if (!may_fail || job % FAILS_AT_FIRST != 0) {
        report(producer, results, job, "done");
        return RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_ACCEPT;
    }
    if (rd_kafka_message_delivery_count(message) == 1) {
        return RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_RELEASE;
    }
    int dead = job % FAILS_ALWAYS == 0;
    report(producer, results, job, dead ? "dead" : "repeated");
    return dead ? RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_REJECT : RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_ACCEPT;
}

int main(int count, char **arguments) {
    require(count == 5, "usage: share_worker BROKERS MODE JOBS RESULTS");
    const char *brokers = arguments[1], *mode = arguments[2], *jobs = arguments[3], *results = arguments[4];
    int explicit = strcmp(mode, "explicit") == 0;
    char problem[512];
    signal(SIGTERM, stop);

    rd_kafka_conf_t *settings = rd_kafka_conf_new();
    set(settings, "bootstrap.servers", brokers);
    rd_kafka_conf_set_dr_msg_cb(settings, check_delivery);
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, settings, problem, sizeof problem);
    require(producer != NULL, problem);

    settings = rd_kafka_conf_new();
    set(settings, "bootstrap.servers", brokers);
    set(settings, "group.id", jobs);
    set(settings, "share.acknowledgement.mode", mode);
    rd_kafka_share_t *consumer = rd_kafka_share_consumer_new(settings, problem, sizeof problem);
    require(consumer != NULL, problem);
    rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(topics, jobs, RD_KAFKA_PARTITION_UA);
    check(rd_kafka_share_subscribe(consumer, topics));

    while (!stopping) {
        rd_kafka_messages_t *messages = NULL;
        rd_kafka_error_t *error = rd_kafka_share_poll(consumer, 100, &messages);
        if (error) {
            /* A lost connection is one, and the consumer goes on by itself. */
            require(!rd_kafka_error_is_fatal(error), rd_kafka_error_string(error));
            fprintf(stderr, "poll: %s\n", rd_kafka_error_string(error));
            rd_kafka_error_destroy(error);
        }
        for (size_t i = 0; messages && i < rd_kafka_messages_count(messages); i++) {
            rd_kafka_message_t *message = rd_kafka_messages_get(messages, i);
            check(message->err);
            rd_kafka_share_AcknowledgeType_t outcome = handle(message, explicit, producer, results);
            if (explicit) {
                check(rd_kafka_share_acknowledge_type(consumer, message, outcome));
            }
        }
        rd_kafka_messages_destroy(messages);
        /* The results must be written BEFORE the next poll sends the acknowledgements. */
        check(rd_kafka_flush(producer, 60000));
    }
    require(rd_kafka_share_consumer_close(consumer) == NULL, "the consumer was not closed");
    return 0;
}
