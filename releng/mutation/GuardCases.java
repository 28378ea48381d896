import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

import org.clusterwright.tests.states.GuardsTest;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.help.PitHelpError;
import org.pitest.testapi.Configuration;
import org.pitest.testapi.Description;
import org.pitest.testapi.ResultCollector;
import org.pitest.testapi.TestGroupConfig;
import org.pitest.testapi.TestPluginFactory;
import org.pitest.testapi.TestSuiteFinder;
import org.pitest.testapi.TestUnit;
import org.pitest.testapi.TestUnitFinder;

/** Gives PIT the cases of GuardsTest. JUnit can list dynamic tests only by running them all, in each of PIT's JVMs. */
public final class GuardCases implements TestPluginFactory, Configuration {
	private record Case(DynamicTest test) implements TestUnit {
		@Override
		public Description getDescription() {
			return new Description(test.getDisplayName(), GuardsTest.class);
		}

		@Override
		public void execute(ResultCollector results) {
			results.notifyStart(getDescription());
			try {
				test.getExecutable().execute();
				results.notifyEnd(getDescription());
			} catch (Throwable failure) {
				results.notifyEnd(getDescription(), failure);
			}
		}
	}

	@Override
	public TestUnitFinder testUnitFinder() {
		return (_, _) -> Assertions
				.assertDoesNotThrow(() -> new GuardsTest().cases(Path.of(System.getProperty("scratch")))).stream()
				.<TestUnit>map(Case::new).toList();
	}

	@Override
	public TestSuiteFinder testSuiteFinder() {
		return _ -> List.of();
	}

	@Override
	public Optional<PitHelpError> verifyEnvironment() {
		return Optional.empty();
	}

	@Override
	public Configuration createTestFrameworkConfiguration(TestGroupConfig groups, ClassByteArraySource source,
			Collection<String> excludedRunners, Collection<String> includedMethods) {
		return this;
	}

	@Override
	public String name() {
		return "guards";
	}

	@Override
	public String description() {
		return "The cases of GuardsTest";
	}
}
