package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.editing.facts.FenceTexts;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.failure.Part;

/** Every node with every method: how the victim is stopped, what the log must show, and how long it may take. */
final class FenceTests implements TestChapter {
	private record Test(String number, EffectiveNode victim, List<EffectiveFenceMethod> methods, int method) {
		EffectiveFenceMethod tested() {
			return methods.get(method);
		}

		List<EffectiveFenceMethod> before() {
			return methods.subList(0, method);
		}
	}

	/** How a test makes the methods before the tested one fail. */
	private enum Way {
		HANG, CUT_POWER, UNPLUG
	}

	/** Seconds that an agent of the common library gives itself, if neither the design nor the catalogue says: fence-agents of EL6. */
	private static final Map<String, Long> USUAL = Map.of("delay", 0L, "login_timeout", 5L, "power_timeout", 20L, "power_wait", 0L);

	private static final List<String> LIMITS = List.of("delay", "login_timeout", "power_timeout", "power_wait");

	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final FenceLog log;
	private final List<Test> tests = new ArrayList<>();

	FenceTests(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.log = site.manual().fenceLog(site);
		for (EffectiveNode victim : site.nodes()) {
			List<EffectiveFenceMethod> methods = site.cluster().fencing().methods(victim).stream().filter(m -> !m.calls().isEmpty()).toList();
			for (int i = 0; i < methods.size(); i++) {
				tests.add(new Test("F" + (tests.size() + 1), victim, methods, i));
			}
		}
	}

	private static Way way(Test test) {
		if (test.method() == 0) {
			return Way.HANG;
		}
		boolean outlets = test.tested().calls().stream().allMatch(FenceTargets::switchesOutlet);
		boolean own = test.before().stream().flatMap(m -> m.calls().stream()).allMatch(c -> c.device().map(d -> d.node().isPresent()).orElse(false)
				&& c.plug().isEmpty());
		return outlets && own ? Way.CUT_POWER : Way.UNPLUG;
	}

	@Override
	public List<Title> titles() {
		return tests.stream().map(t -> new Title(t.number(), switch (way(t)) {
			case HANG -> "hang " + RunbookCluster.code(t.victim());
			case CUT_POWER -> "cut the power to " + RunbookCluster.code(t.victim());
			case UNPLUG -> (followsHypervisor(t) ? "disable " : "unplug ") + before(t) + ", then hang " + RunbookCluster.code(t.victim());
		}, RunbookCluster.code(t.tested().name()) + " fences " + RunbookCluster.code(t.victim()) + (t.method() == 0 ? "" : " when " + before(t) + (t.before().size() == 1 ? " fails" : " fail")),
				exercise(t))).toList();
	}

	private Exercise exercise(Test test) {
		List<Part> parts = new ArrayList<>();
		if (way(test) == Way.UNPLUG) {
			for (EffectiveFenceMethod method : test.before()) {
				List<Part> needed = test.tested().calls().stream().flatMap(c -> cable(c).stream()).toList();
				Optional<Part> cable = method.calls().stream().flatMap(c -> cable(c).stream()).filter(c -> !needed.contains(c)).findFirst();
				if (cable.isEmpty()) {
					return new Exercise.ByHand(List.of(), "a way to make " + method.name().value() + " fail while " + test.tested().name().value() + " works");
				}
				parts.add(cable.get());
			}
		}
		parts.add(site.part(way(test) == Way.CUT_POWER ? Part.Kind.POWER : Part.Kind.NODE, test.victim()));
		return new Exercise.Death(parts.stream().distinct().toList(), test.victim(), Optional.of(test.tested()));
	}

	/** The network cable of the PDU or BMC that a call is meant for. */
	private Optional<Part> cable(EffectiveFenceCall call) {
		Optional<Part> pdu = call.device().map(d -> d.design().getPdu()).flatMap(p -> site.parts().of(Part.Kind.CABLE, p));
		return pdu.or(() -> site.cluster().hardware().bmc(call.victim()).filter(b -> call.plug().isEmpty() && !call.isForSbd()).flatMap(b -> site.parts().of(Part.Kind.CABLE, b)));
	}

	private static boolean followsHypervisor(Test test) {
		return test.before().stream().flatMap(m -> m.calls().stream()).allMatch(Hypervisors::isAsked);
	}

	private static String before(Test test) {
		return RunbookCluster.listed(test.before().stream().map(m -> RunbookCluster.code(m.name())).toList());
	}

	@Override
	public void write() {
		if (tests.isEmpty()) {
			return;
		}
		out.chapter("Fencing");
		out.warn("Fencing one node proves nothing about the others: "
				+ (VirtualMachines.areAll(site) ? "each has settings of its own" : "passwords, outlets and cables differ")
				+ ". Test every node with every method.");
		log.explain(out);
		tests.forEach(this::test);
	}

	private void test(Test test) {
		EffectiveNode victim = test.victim();
		Optional<EffectiveNode> other = site.otherThan(victim);
		String watchers = site.nodes().size() < 2 ? "another machine" : RunbookCluster.names(site.nodes().stream().filter(n -> n != victim).toList());
		out.section(test.number() + ": " + victim.name().value() + " by " + test.tested().name().value());
		out.text(switch (way(test)) {
			case HANG -> "Crash the kernel on " + RunbookCluster.code(victim) + ". " + RunbookCluster.code(test.tested().name())
					+ ", its first method, must " + (test.tested().calls().stream().allMatch(EffectiveFenceCall::cutsStorage)
							? "take away its shared disks. Reset the machine yourself afterward" : "reset the machine") + ". Watch the log on " + watchers + ".";
			case CUT_POWER -> "Cut the power to " + RunbookCluster.code(victim) + ", which also takes down its BMC. " + before(test) + " must fail, and "
					+ RunbookCluster.code(test.tested().name())
					+ " succeed. Watch the log on " + watchers + ".";
			case UNPLUG -> followsHypervisor(test)
					? "Make " + before(test) + " fail first: lock its account. Then hang " + RunbookCluster.code(victim) + "; "
							+ RunbookCluster.code(test.tested().name()) + " must fence it. Watch the log on " + watchers
							+ ", and unlock the account afterwards."
					: "Make " + before(test) + " fail first: unplug the network cable of the device" + (test.before().size() == 1 ? "" : "s") + " that it uses. Then hang "
					+ RunbookCluster.code(victim) + "; " + RunbookCluster.code(test.tested().name())
					+ " must fence it. Watch the log on " + watchers + ", and plug the cable back in afterwards.";
		});
		out.run(site.onAll(), site.commands().members());
		switch (way(test)) {
			case HANG, UNPLUG -> {
				out.warn("This command does not return. The node is dead until it has been reset.");
				out.run(RunbookCluster.on(victim), "echo c > /proc/sysrq-trigger");
			}
			case CUT_POWER -> {
				List<String> commands = FenceTexts.typed(site.cluster(), test.tested(), "off");
				out.run(other.map(RunbookCluster::on).orElse("On another machine:"), RunbookCluster.lines(commands));
				out.expect("Each command must print:", "Success: Powered OFF");
			}
		}
		out.expect("The log on " + other.map(RunbookCluster::code).orElse("the other machine") + " must show, roughly in this order:", RunbookCluster.lines(log.lines(victim, test.before(), test.tested())));
		log.variations(victim, test.before()).forEach(out::text);
		limit(test);
		List<String> mustNot = new ArrayList<>();
		if (site.nodes().size() > 1) {
			mustNot.add("Another node is fenced, or the others lose quorum.");
		}
		if (test.method() == 0) {
			mustNot.add(RichText.value(log.failure()) + ": the first method must succeed at once.");
			List<String> later = test.methods().subList(1, test.methods().size()).stream().map(m -> RunbookCluster.code(m.name())).toList();
			if (!later.isEmpty()) {
				mustNot.add(RunbookCluster.listed(later) + (later.size() == 1 ? " is" : " are") + " used" + (usesOutlet(test) ? ". Check the PDU: the outlet must stay on." : "."));
			}
		} else {
			mustNot.add(RichText.value(log.failure()) + " for " + RunbookCluster.code(test.tested().name()) + " itself, or fencing starting over with the first method.");
		}
		boolean watchdog = test.tested().calls().stream().allMatch(EffectiveFenceCall::isForSbd);
		mustNot.add("The log reports success, but " + (watchdog ? "the watchdog never reset the machine" : "the machine never lost power") + ". Watch the machine itself.");
		out.text("**Must not happen:**");
		out.items(mustNot);
		out.text("When " + RunbookCluster.code(victim) + " is back, start the cluster there. Wait for it to join before the next test.");
		out.run(RunbookCluster.on(victim), site.commands().start() + "\n" + site.commands().members());
		out.check(List.of("pass", "fail"), test.number() + ": " + RunbookCluster.code(test.tested().name()) + " fenced " + RunbookCluster.code(victim));
		out.fields("Seconds until success", "Result", "Date", "Who");
	}

	private static boolean usesOutlet(Test test) {
		return test.methods().subList(1, test.methods().size()).stream().flatMap(m -> m.calls().stream()).anyMatch(FenceTargets::switchesOutlet);
	}

	private static String agent(EffectiveFenceCall call) {
		return call.device().map(d -> d.agent().value()).orElse("\u2026");
	}

	/** The longest time from the failure to success, each part with its source. */
	private void limit(Test test) {
		Timings t = Timings.of(site);
		Map<String, Integer> parts = new LinkedHashMap<>();
		long total = t.untilFencing();
		for (EffectiveFenceMethod method : test.methods().subList(0, test.method() + 1)) {
			// A method ends with the first call that fails.
			List<EffectiveFenceCall> calls = test.tested() == method ? method.calls() : method.calls().subList(0, 1);
			for (EffectiveFenceCall call : calls) {
				total += seconds(call) * 1000;
				parts.merge(seconds(call) + " s for " + RichText.value(agent(call)) + " in " + RunbookCluster.code(method.name()) + " (" + LIMITS.stream().filter(k -> seconds(call, k) > 0)
						.map(k -> k + " " + seconds(call, k))
						.collect(Collectors.joining(" + ")) + ")", 1, Integer::sum);
			}
		}
		StringBuilder sum = new StringBuilder(Timings.seconds(t.untilFencing()) + " until fencing begins");
		parts.forEach((part, times) -> sum.append(" + ").append(times == 1 ? "" : times + " x ").append(part));
		out.text("**Time.** Fencing must start within " + Timings.seconds(t.untilFencing()) + " of the failure and succeed within **" + Timings.seconds(total) + "**: " + sum + ".");
	}

	private long seconds(EffectiveFenceCall call) {
		return LIMITS.stream().mapToLong(k -> seconds(call, k)).sum();
	}

	/** In seconds: written in the design, else what the catalogue says, else what the agents' library uses. */
	private long seconds(EffectiveFenceCall call, String key) {
		return Span.of(call, key, USUAL.getOrDefault(key, 0L)).millis() / 1000;
	}
}
