package barnabas.gateway.admin;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles AlterReplicaLogDirs. A broker has only one data directory. Moving a replica there succeeds, because it is
 * already there. Other directories are unknown.
 */
final class AlterReplicaLogDirsHandler
        implements ApiHandler<AlterReplicaLogDirsRequestData, AlterReplicaLogDirsResponseData> {
    private final AdminContext context;

    AlterReplicaLogDirsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.ALTER_REPLICA_LOG_DIRS;
    }

    @Override
    public void handle(
            ApiRequest<AlterReplicaLogDirsRequestData> request, Reply<AlterReplicaLogDirsResponseData> reply) {
        List<AlterReplicaLogDirTopicResult> results = new ArrayList<>();
        for (AlterReplicaLogDir folder : request.body().dirs()) {
            boolean own = folder.path()
                    .equals(context.dataDirectory().toAbsolutePath().toString());
            Errors error = own ? Errors.NONE : Errors.LOG_DIR_NOT_FOUND;
            folder.topics()
                    .forEach(topic -> results.add(new AlterReplicaLogDirTopicResult()
                            .setTopicName(topic.name())
                            .setPartitions(topic.partitions().stream()
                                    .map(partition -> new AlterReplicaLogDirPartitionResult()
                                            .setPartitionIndex(partition)
                                            .setErrorCode(error.code()))
                                    .toList())));
        }
        reply.send(new AlterReplicaLogDirsResponseData().setResults(results));
    }
}
