package org.clusterwright.tests.fixes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.tests.results.ResultCase;

/** The cases of the fixes that edit a {@code configure} block. */
final class ConfigureFixCases {
	private ConfigureFixCases() {
	}

	static List<FixCase> all() {
		Map<String, FixCase> cases = new LinkedHashMap<>();
		for (ResultCase each : ResultCase.all()) {
			String design = each.design().replaceAll(" => .*", "");
			// A line that is removed takes its comment along. DangerCases has those fixes.
			each.expected().stream().filter(expected -> !expected.fixed().isEmpty() && !expected.isRemoved())
					.forEach(expected -> cases.putIfAbsent(expected.code(),
							new FixCase(expected.code(), design, expected.fixed())));
		}
		cases.put("provider", new FixCase("no-quorum-provider",
				ResultCase.with("configure corosync { without quorum, logging }\n"), "{ without logging }"));
		cases.put("old", new FixCase("old-import", ResultCase.design("crm_feature_set 3.16.1\nSERVER"),
				"primitive web systemd:httpd"));
		cases.put("digest", new FixCase("parameter-digest", ResultCase.with(
				"configure status { node_state a { lrm 1 { lrm_resource r { lrm_rsc_op o { "
						+ "op-digest bd1de39df8f1eb812e3ecba531e04c3d } } } } }\n"), "cluster "));
		return List.copyOf(cases.values());
	}
}
