package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Objects;
import java.util.stream.Collectors;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NestedMountsTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			order g then h  colocation h with g |
			colocation h with g                 | storage-untied
			order g then h                      | data-stays-behind mount-inside-other storage-untied
			""")
	void constraintsCountAsAGroupDoes(String constraints, String expected) {
		String text = """
				cluster c {
				    stack debian12
				    manages resources
				    node a id 1
				    node b id 2
				    group g { primitive data Filesystem { params device=/dev/sdb directory=/srv/my fstype=xfs } }
				    group h {
				        primitive log Filesystem { params device=/dev/sdc directory=/srv/my/log fstype=xfs }
				        primitive db mysql { params datadir=/srv/my }
				    }
				    %s
				}
				""".formatted(constraints);
		assertEquals(Objects.toString(expected, ""), Designs.LANGUAGE.validate(text).findings().stream()
				.map(finding -> finding.code().id()).filter(code -> code.matches("(data|mount|storage|syntax).*"))
				.distinct().sorted().collect(Collectors.joining(" ")));
	}
}
