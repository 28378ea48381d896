package org.clusterwright.core.diagram.whatif;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.findings.Severity;

/**
 * The single failures of a design in three short lists, each empty if there are none.
 *
 * @param survived    services keep running, or come back by themselves; a node's failures come first
 * @param notSurvived worst first
 * @param uncertain   a race decides, or something that the design does not say
 * @deprecated use {@link FailureSummary}
 */
@Deprecated
public record Survival(String survived, String notSurvived, String uncertain) {
	private static final int MOST_NAMED = 2;

	/** @param matrix of single failures */
	@Deprecated
	public static Survival of(Matrix matrix) {
		return new Survival(
				listed(rows(matrix, Severity.INFO)
						.sorted(Comparator.comparing(row -> row.cases().getFirst().getFirst().kind())).toList()),
				listed(rows(matrix, Severity.ERROR).toList()), listed(rows(matrix, Severity.WARNING).toList()));
	}

	private static Stream<Matrix.Row> rows(Matrix matrix, Severity severity) {
		return matrix.rows().stream().filter(row -> Forecast.severity(row.cells().verdict()) == severity);
	}

	private static String listed(List<Matrix.Row> rows) {
		int more = rows.stream().skip(MOST_NAMED).mapToInt(row -> row.cases().size()).sum();
		return rows.stream().limit(MOST_NAMED).map(Matrix.Row::title).collect(Collectors.joining("; "))
				+ (more > 0 ? "; and " + more + " more" : "");
	}
}
