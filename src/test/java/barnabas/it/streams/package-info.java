/**
 * Programs that run on our streams client and, with only their imports changed, on Alpakka Kafka: see {@code
 * SameProgramsOnAlpakkaIT}. The files here and below use only the API that both libraries have, and only what
 * kafka-clients 3.3.2 has.
 */
package barnabas.it.streams;
