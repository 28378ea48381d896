package org.clusterwright.cli;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterwright.apply.PlanJson;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.drill.DrillOutcome;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceRow;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.status.PlannedCluster;

/** What operate prints, as text and as JSON. */
final class OperatePrinter {
	private final ChangeSession session;
	private final JsonObject json;

	OperatePrinter(ChangeSession session) {
		this.session = session;
		json = session.json();
		json.addProperty("cluster", session.design().name());
		json.addProperty("readOnly", session.readOnlyMark().isSet());
	}

	private String cluster() {
		return session.place() + " " + session.design().name();
	}

	void readOnly() {
		session.say(session.readOnlyMark().refusal().orElse(cluster() + " is not read-only."));
	}

	void list(ResourceList list) {
		addList(list);
		session.say(cluster() + (session.readOnlyMark().isSet() ? " (read-only)" : "") + ": " + list.summary());
		session.say("");
		List<String[]> lines = new ArrayList<>();
		for (ResourceRow row : ResourceRow.of(list, PlannedCluster.of(session.design().cluster()))) {
			lines.add(new String[] {row.name(), row.state(), row.place()});
			row.children().forEach(child -> lines.add(new String[] {"  " + child.name(), child.state(),
					child.place()}));
			// Each failure is printed at its resource.
			if (!row.key().equals("cluster")) {
				row.notes().forEach(note -> lines.add(new String[] {"  ! " + note}));
			}
		}
		String format = "%-" + width(lines, 0) + "s  %-" + width(lines, 1) + "s  %s";
		lines.forEach(cells -> session.say(cells.length == 1 ? cells[0]
				: format.formatted(cells[0], cells[1], cells[2]).stripTrailing()));
	}

	private static int width(List<String[]> lines, int column) {
		return lines.stream().filter(cells -> cells.length > 1).mapToInt(cells -> cells[column].length() + 1).max()
				.orElse(1);
	}

	void plan(ActionPlan plan, Consumer<String> out) {
		json.addProperty("action", plan.request().kind().word());
		json.addProperty("title", plan.request().title());
		json.add("facts", tree(plan.facts()));
		json.add("steps", JsonArrays.of(plan.steps(), step -> {
			JsonObject object = new JsonObject();
			object.addProperty("node", step.node());
			object.add("commands", tree(step.commands()));
			return object;
		}));
		json.add("effects", tree(plan.effects()));
		json.add("changes", JsonArrays.of(plan.changes(), OperatePrinter::change));
		json.add("cautions", tree(plan.warnings()));
		json.add("obstacles", tree(plan.obstacles()));
		session.addRefusals(plan.refusals());
		json.add("mustBeOff", tree(plan.offConsent().seenOff()));
		plan.job().ifPresent(job -> json.add("jobSteps", PlanJson.of(job).get("steps")));
		json.add("lock", new Gson().toJsonTree(plan.lock().orElse(null)));
		json.addProperty("startsAlone", plan.startsAlone());
		json.addProperty("outage", plan.isOutage());
		json.addProperty("destroysData", plan.destroysData());
		json.addProperty("outcome", !plan.obstacles().isEmpty() ? "refused" : !plan.canRun() ? "unchanged"
				: "not-run");
		out.accept(cluster() + ": " + plan.request().title());
		section("Predicted effect", plan.outline(), out);
		section("Caution", plan.warnings(), out);
		section("Now", plan.facts(), out);
		section("Commands", plan.distinctCommands(), out);
	}

	void result(ActionResult result) {
		if (!result.isOk() && result.code() == RefusalCode.HAND_OVER) {
			json.addProperty("outcome", JournalEntry.UNFINISHED);
			session.addClients(result.clients());
			session.addRefusals(Map.of(result.problems().getFirst(), result.code()));
			session.call().print("");
			session.call().print(result.problems().getFirst());
			return;
		}
		json.addProperty("outcome", result.isOk() ? "done" : "failed");
		json.add("found", tree(result.found()));
		result.after().ifPresent(this::addList);
		section("Read back", result.found(), session::say);
		session.addClients(result.clients());
		if (result.isOk() && result.drill().isEmpty()) {
			session.say("Done.");
		}
		result.problems().stream().findFirst().ifPresent(first -> session.addRefusals(Map.of(first, result.code())));
		result.problems().forEach(session.call()::complain);
	}

	void drill(DrillReport report, List<Path> files) {
		json.add("drill", report.json());
		json.add("reports", tree(files.stream().map(Path::toString).toList()));
		if (report.outcome() == DrillOutcome.FAILED) {
			json.addProperty("outcome", "failed");
		} else if (report.outcome() == DrillOutcome.INCOMPLETE) {
			if (json.get("outcome").getAsString().equals("done")) {
				json.addProperty("outcome", report.outcome().id());
			}
			section("Still open", report.gaps(), session::say);
			session.say("");
		}
		session.say(report.summary());
		session.say("The report is " + files.getFirst() + ", with JSON and JUnit XML beside it. It lists the tests "
				+ "that are left to you.");
	}

	private static void section(String heading, List<String> lines, Consumer<String> out) {
		if (!lines.isEmpty()) {
			out.accept("");
			out.accept(heading + ":");
			lines.stream().flatMap(String::lines).forEach(line -> out.accept("  " + line));
		}
	}

	private void addList(ResourceList list) {
		json.addProperty("quorum", list.hasQuorum());
		json.addProperty("maintenance", list.isInMaintenance());
		json.addProperty("fencing", list.hasFencing());
		json.add("nodes", JsonArrays.of(list.nodes(), node -> {
			JsonObject object = new JsonObject();
			object.addProperty("name", node.name());
			object.addProperty("state", node.state());
			object.addProperty("standby", node.isInStandby());
			object.addProperty("maintenance", node.isInMaintenance());
			return object;
		}));
		json.add("resources", JsonArrays.of(list.resources(), resource -> resource(list, resource)));
	}

	private static JsonObject resource(ResourceList list, ResourceList.Resource resource) {
		JsonObject object = new JsonObject();
		object.addProperty("id", resource.id());
		object.addProperty("name", resource.name());
		object.addProperty("agent", resource.agent());
		object.addProperty("state", resource.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
		object.add("nodes", tree(resource.nodes()));
		object.add("promoted", tree(resource.promoted()));
		object.addProperty("disabled", resource.is(Mark.DISABLED));
		object.addProperty("unmanaged", resource.is(Mark.UNMANAGED));
		object.addProperty("fenceDevice", resource.is(Mark.FENCE_DEVICE));
		object.add("constraints", tree(resource.constraints().stream().map(ResourceList.Constraint::id).toList()));
		object.add("failures", tree(list.failuresOf(resource).stream().map(ResourceList.Failure::text).toList()));
		object.add("members", JsonArrays.of(resource.members(), member -> resource(list, member)));
		return object;
	}

	private static JsonObject change(ResourceChange change) {
		JsonObject object = new JsonObject();
		object.addProperty("action", change.kind().word());
		object.addProperty("resource", change.resource());
		object.addProperty("service", change.service());
		object.addProperty("interrupts", change.interrupts());
		object.add("from", tree(change.from()));
		object.add("to", tree(change.to()));
		return object;
	}

	private static JsonElement tree(List<String> texts) {
		return new Gson().toJsonTree(texts);
	}
}
