package barnabas.management;

import barnabas.management.http.Json;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;

/** Makes the answers of {@code /api} available to tests in other packages. */
public final class ApiAnswers {
    private ApiAnswers() {}

    /** The records in the class {@code ...Views} of each subject, and that of an error. */
    public static List<Class<?>> all() {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("barnabas.management").stream()
                        .filter(type -> type.isRecord() && type.getName().matches(".*(Views\\$\\w+|Json\\$Failure)"))
                        .<Class<?>>map(JavaClass::reflect)
                        .toList();
    }

    public static JsonNode json(Object view) throws JsonProcessingException {
        return new ObjectMapper().readTree(Json.text(view));
    }
}
