package org.clusterwright.apply;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.plan.Fingerprint;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.text.TextBytes;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.live.Place;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

/**
 * A plan in a file. Applying it plans again, and goes on only if the cluster and the steps are still the same.
 *
 * @param designFile the absolute path of the design, which identifies its practice cluster
 * @param design     its text, without passwords
 * @param stack      the stack that it was read for
 */
public record SavedPlan(String format, int formatVersion, String id, Place place, String designFile, String design,
		String stack, int rollback, Fingerprint fingerprint, JsonObject plan) {

	private static final String FORMAT = "clusterwright-plan";
	private static final int FORMAT_VERSION = 1;
	private static final int MOST_BYTES = 64 << 20;
	private static final Gson GSON = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

	public static SavedPlan of(Proposal proposal, Place place, Optional<Path> designFile) {
		return new SavedPlan(FORMAT, FORMAT_VERSION, proposal.id(), place,
				designFile.map(file -> file.toAbsolutePath().toString()).orElse(""), proposal.design()
				.textWithoutPasswords(),
				proposal.design().cluster().stack().name().toString(), proposal.rollback(), proposal.result()
				.fingerprint(),
				PlanJson.of(proposal.plan()));
	}

	/** Empty if the file is no plan, and so perhaps a design. */
	public static Optional<SavedPlan> read(Path file) throws IOException {
		if (!Files.isRegularFile(file) || Files.size(file) > MOST_BYTES) {
			return Optional.empty();
		}
		String text = TextBytes.of(Files.readAllBytes(file)).lenient().strip();
		if (!text.startsWith("{")) {
			return Optional.empty();
		}
		IOException damaged = new IOException(file + " is not a whole plan file; write it again with plan -o");
		try {
			JsonObject json = JsonParser.parseString(text).getAsJsonObject();
			if (json.has("formatVersion") && json.get("formatVersion").getAsInt() > FORMAT_VERSION) {
				throw new IOException(file + " is a plan of a newer Clusterwright; use that version, or plan again");
			}
			return Optional.of(Optional.of(GSON.fromJson(json, SavedPlan.class)).filter(SavedPlan::isWhole)
					.orElseThrow(() -> damaged));
		} catch (JsonParseException | NumberFormatException | UnsupportedOperationException | IllegalStateException e) {
			throw damaged;
		}
	}

	private boolean isWhole() {
		return FORMAT.equals(format) && Stream.of(id, place, designFile, design, stack, fingerprint, plan)
				.allMatch(Objects::nonNull)
				&& fingerprint.parts() != null && plan.get("steps") instanceof JsonArray
				&& plan.get("services") instanceof JsonArray && StackName.of(stack).isPresent();
	}

	public String json() {
		return GSON.toJson(this) + "\n";
	}

	/**
	 * @param now the same design, planned just now
	 * @throws Refusal unless it does what this plan says, to the cluster that this plan saw
	 */
	public void check(Proposal now) throws Refusal {
		boolean isResumed = now.state().lastEntry().filter(last -> last.plan().equals(id) && !last.isComplete())
				.isPresent();
		JsonObject fresh = PlanJson.of(now.plan());
		if (now.plan().destroysData()) {
			new Approval(plan).requireStillBlank(now.plan());
		}
		if (isResumed) {
			// Its own steps have changed the cluster, so the fingerprint cannot tell.
			List<String> excess = new Approval(plan).excess(now.plan());
			if (!excess.isEmpty()) {
				throw new Refusal(RefusalCode.CHANGED, "to finish this plan would now " + WordList.of(excess)
						+ ", which it did not say. Plan again");
			}
			return;
		}
		List<String> changed = now.result().fingerprint().changesSince(fingerprint);
		if (!changed.isEmpty()) {
			throw new Refusal(RefusalCode.CHANGED,
					"the cluster has changed since the plan was made: " + String.join("; ", changed)
					+ ". Plan again");
		}
		List<String> before = outline(plan);
		List<String> after = outline(fresh);
		if (!before.equals(after)) {
			List<String> other = IntStream.range(0, after.size()).filter(i -> !before.contains(after.get(i)))
					.mapToObj(i -> now.plan().steps().get(i)).map(step -> step.title() + " (" + step.effectText() + ")")
					.toList();
			throw new Refusal(RefusalCode.CHANGED, "the steps are no longer those of the plan" + (other.isEmpty() ? ""
					: ": " + String.join("; ", other))
					+ ". Services may have moved, or other secrets were given. Plan again");
		}
	}

	private static List<String> outline(JsonObject plan) {
		return plan.getAsJsonArray("steps").asList().stream().map(step -> step instanceof JsonObject object
				? Stream.of("title", "irreversible", "services", "outage", "diff").map(object::get).toList().toString()
						: "")
				.toList();
	}
}
