package org.clusterwright.apply;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepConsequences;
import org.clusterwright.core.document.JsonArrays;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** A plan as JSON, for {@code --json} and plan files. docs/reference/commands.md has the fields. */
public final class PlanJson {
	private static final Gson GSON = new Gson();

	private PlanJson() {
	}

	public static JsonObject of(ChangePlan plan) {
		JsonObject json = new JsonObject();
		json.addProperty("cluster", plan.cluster());
		json.addProperty("summary", plan.summary());
		json.add("changes", GSON.toJsonTree(plan.steps().isEmpty() ? List.of() : plan.changes()));
		json.add("undoes", JsonArrays.of(plan.review().undone(), PlanJson::of));
		json.add("consents", GSON.toJsonTree(Consent.neededFor(plan).stream()
				.map(consent -> consent.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList()));
		add(plan.consequences(), json);
		add(plan.risk(), json);
		json.addProperty("effect", plan.effect().id());
		json.addProperty("outage", plan.isOutage());
		json.addProperty("destroysData", plan.destroysData());
		json.add("services", GSON.toJsonTree(plan.services()));
		json.add("irreversible", GSON.toJsonTree(plan.irreversible()));
		json.add("steps", JsonArrays.of(plan.steps(), PlanJson::of));
		json.add("obstacles", GSON.toJsonTree(plan.obstacles()));
		json.add("refusals", of(plan.refusals()));
		json.add("kept", JsonArrays.of(plan.holds(), PlanJson::of));
		json.add("siteObstacles", GSON.toJsonTree(plan.siteObstacles()));
		json.add("notes", GSON.toJsonTree(Stream.concat(plan.practiceWarning().stream(), plan.notes().stream())
				.toList()));
		json.add("warnings", GSON.toJsonTree(plan.warnings()));
		json.add("missingSecrets", GSON.toJsonTree(plan.secrets()));
		return json;
	}

	private static JsonObject of(Step step) {
		JsonObject json = new JsonObject();
		json.addProperty("title", step.title());
		json.addProperty("kind", step.kind().id());
		json.add("nodes", GSON.toJsonTree(step.nodes()));
		json.add("drbdResources", GSON.toJsonTree(step.replicas()));
		json.add("preconditions", GSON.toJsonTree(step.preconditions().stream().map(Precondition::text).toList()));
		json.add("edits", GSON.toJsonTree(step.edits().keySet()));
		json.addProperty("effect", step.effect().id());
		json.addProperty("outage", step.isOutage());
		json.add("services", GSON.toJsonTree(step.services()));
		add(step.consequences(), json);
		add(step.risk(), json);
		json.add("resources", JsonArrays.of(step.changes(), PlanJson::of));
		json.addProperty("diff", step.diff());
		json.add("designLines", GSON.toJsonTree(step.lines()));
		json.add("notes", GSON.toJsonTree(step.notes()));
		json.add("irreversible", GSON.toJsonTree(step.irreversible()));
		return json;
	}

	private static void add(Risk risk, JsonObject json) {
		json.add("canDisturb", GSON.toJsonTree(Risk.words(risk.subjects())));
		json.add("notChecked", GSON.toJsonTree(risk.gaps().stream().map(Risk.Gap::sentence).toList()));
	}

	private static JsonObject of(ResourceChange change) {
		JsonObject json = new JsonObject();
		json.addProperty("action", change.kind().word());
		json.addProperty("resource", change.resource());
		json.addProperty("service", change.service());
		json.addProperty("interrupts", change.interrupts());
		json.add("from", GSON.toJsonTree(change.from()));
		json.add("to", GSON.toJsonTree(change.to()));
		json.add("promoted", GSON.toJsonTree(change.promoted()));
		return json;
	}

	private static void add(StepConsequences consequences, JsonObject json) {
		json.add("deletes", GSON.toJsonTree(consequences.deletedServices()));
		json.add("deletesParts", GSON.toJsonTree(consequences.deletedParts()));
		json.add("starts", GSON.toJsonTree(consequences.started()));
		json.add("promotes", GSON.toJsonTree(consequences.promoted()));
		json.add("reboots", GSON.toJsonTree(consequences.rebooted()));
		json.addProperty("formatsBlankSpace", consequences.formatsBlankSpace());
	}

	private static JsonObject of(Review.Undone undone) {
		JsonObject json = new JsonObject();
		json.addProperty("kind", undone.kind().id());
		json.addProperty("text", undone.heading());
		json.addProperty("who", undone.who());
		json.addProperty("when", undone.when());
		json.add("changes", GSON.toJsonTree(undone.changes()));
		return json;
	}

	public static JsonObject of(Hold hold) {
		JsonObject json = new JsonObject();
		json.addProperty("kind", hold.kind().name().toLowerCase(Locale.ROOT));
		json.addProperty("subject", hold.subject());
		json.addProperty("text", hold.sentence());
		return json;
	}

	public static JsonArray of(Map<String, RefusalCode> refusals) {
		return JsonArrays.of(refusals.entrySet(), refusal -> {
			JsonObject json = new JsonObject();
			json.addProperty("code", refusal.getValue().id());
			json.addProperty("text", refusal.getKey());
			return json;
		});
	}
}
