package org.clusterwright.tests.failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.clusterwright.model.why.Explainer;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.ExplainedCib;
import org.clusterwright.tests.Tool;

/** Asks "why" of what crm_simulate leaves stopped or unpromoted, and checks the answers. See releng/bed compare-why. */
public record WhyComparison(Path folder) {
	enum Grade {
		CURED, UNTOLD, NOT_CURED
	}

	private record Case(Path file, String id) {
	}

	/** Takes the folder of the cache, a seed, how many resources to ask about, and then the CIBs. */
	public static void main(String[] arguments) throws IOException {
		WhyComparison oracle = new WhyComparison(Files.createDirectories(Path.of(arguments[0]).toAbsolutePath()));
		List<Case> cases = new ArrayList<>();
		for (String name : List.of(arguments).subList(3, arguments.length)) {
			Path saved = oracle.folder.resolve(Path.of(name).getFileName());
			if (!Files.exists(saved)) {
				Files.writeString(saved, oracle.settled(Files.readString(Path.of(name))));
			}
			idle(Files.readString(saved), true).forEach(id -> cases.add(new Case(Path.of(name), id)));
		}
		Collections.shuffle(cases, new Random(Long.parseLong(arguments[1])));
		Map<Grade, Integer> counts = new TreeMap<>();
		for (Case one : cases.subList(0, Math.min(cases.size(), Integer.parseInt(arguments[2])))) {
			String settled = Files.readString(oracle.folder.resolve(one.file.getFileName()));
			String cib = System.getenv().containsKey("UNSETTLED") ? Files.readString(one.file) : cib(settled);
			Explanation answer = explainer(cib).why(one.id, Optional.empty()).orElseThrow();
			Grade grade = oracle.grade(cib, answer, !idle(settled, false).contains(one.id));
			counts.merge(grade, 1, Integer::sum);
			System.out.println(grade + " " + one.file.getFileName() + " " + answer.state() + " "
					+ answer.chains().stream().map(Explanation.Chain::text).toList() + " " + answer.doubt());
		}
		System.out.println(counts + " of " + cases.size());
		System.exit(counts.containsKey(Grade.NOT_CURED) ? 1 : 0);
	}

	static Explainer explainer(String cib) {
		return ExplainedCib.read(cib, ZoneOffset.UTC, name -> name).orElseThrow();
	}

	/** The CIB after four transitions, followed by crm_mon's report of it; empty if crm_simulate refuses it. */
	String settled(String cib) {
		Tool.Result result = Tool.run(folder, Map.of("TZ", "UTC"), cib.replace("name=\"fencing-", "name=\"stonith-")
				.replaceFirst("validate-with=\"pacemaker-[^1][^\"]*\"", "validate-with=\"none\"")
				.replaceFirst("(<cib [^>]* crm_feature_set=\")3\\.(1[6-9]|2[0-9])[^\"]*", "$13.16.1"), "sh", "-ec", """
						exec 2> /dev/null; PATH=$PATH:/usr/sbin; cat > in
						for round in 1 2 3 4; do
						  CIB_shadow_dir=. crm_simulate -S -x in -O out > said; mv out in
						  grep -q ' action: ' said || break
						done
						cat in; CIB_file=in crm_mon -1r --output-as=xml --exclude=operations
						""");
		return result.exit() == 0 ? result.output() : "";
	}

	static String cib(String settled) {
		return settled.substring(0, settled.indexOf("<pacemaker-result"));
	}

	/** The configured primitives that run nowhere or, if that counts, are promoted nowhere. */
	static Set<String> idle(String settled, boolean needsPromotion) {
		Set<String> idle = new TreeSet<>();
		CrmMon.read(settled.substring(Math.max(0, settled.indexOf("<pacemaker-result")))).ifPresent(report -> {
			String configuration = settled.substring(settled.indexOf("<resources"),
					settled.indexOf("</configuration>"));
			report.instances().stream().filter(one -> !one.isOrphaned()).map(CrmMon.Instance::id)
					.filter(id -> configuration.contains(" id=\"" + id + '"')).forEach(idle::add);
			report.resources().forEach(top -> top.instances().stream().filter(one -> !one.nodes().isEmpty()
					&& (one.isPromoted() || !needsPromotion || !top.isPromotable()))
					.forEach(one -> idle.remove(one.id())));
		});
		return idle;
	}

	Grade grade(String cib, Explanation answer, boolean needsPromotion) {
		CauseRemoval removal = new CauseRemoval(Cibs.tree(cib));
		answer.chains().forEach(chain -> removal.remove(chain.cause()));
		// No agent runs in a simulation.
		answer.afterward().forEach(removal::remove);
		String after = answer.chains().isEmpty() ? "" : settled(Cibs.text(removal.cib()));
		if (!after.isEmpty() && !idle(after, needsPromotion).contains(answer.resource())) {
			return Grade.CURED;
		}
		return answer.chains().isEmpty() || !answer.doubt().isEmpty() ? Grade.UNTOLD : Grade.NOT_CURED;
	}
}
