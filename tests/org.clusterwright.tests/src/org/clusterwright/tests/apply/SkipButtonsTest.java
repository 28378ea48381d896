package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A button that the desktop's advice names has a label wherever that advice is shown. */
class SkipButtonsTest {
	@ParameterizedTest
	@ValueSource(strings = { "changes", "resources" })
	void eachAdvisedSkipHasItsButton(String view) {
		String labels = Designs.read(
				"bundles/org.clusterwright.remote.ui/src/org/clusterwright/remote/ui/" + view + "/messages.properties");
		List<String> advice = Stream.of(Skip.values()).map(skip -> AdvisedOption.SKIP.with(skip.word())).toList();
		for (Skip skip : DesktopAdvice.offeredSkips(advice)) {
			assertHas(labels, "=" + DesktopAdvice.text(AdvisedOption.SKIP.with(skip.word())).replace("\"", "") + "\n");
		}
	}
}
