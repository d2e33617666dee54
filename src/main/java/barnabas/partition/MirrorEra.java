package barnabas.partition;

import barnabas.consensus.Membership;

/**
 * The newest era of a partition that a mirror has created, by this broker's metadata (rule Y1).
 *
 * @param mirror the mirror's name, for refusals; empty if the mirror was deleted after the promotion
 */
public record MirrorEra(String mirror, int firstEpoch, Membership voters) {}
