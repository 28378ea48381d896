package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.SizeInput;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;

/**
 * Answers one run of an edit with what the user has entered, and records what it asks. A dialog is made from that. An
 * edit asks for all of its values before it refuses any, and then calls {@link #complete}.
 */
public final class Entries {
	/** The key of the agent or type that was chosen before the dialog. */
	public static final String TYPE = "#type";

	/**
	 * @param value   what was entered, or else the suggestion
	 * @param choices if there are any, the value is one of them unless {@code isFree}
	 */
	public record Entry(String label, String value, String hint, List<String> choices, boolean isFree) {
	}

	private final Map<String, String> given;
	private final Decisions decisions;
	private final Identities identities;
	private final List<Entry> asked = new ArrayList<>();
	private final List<Runnable> pending = new ArrayList<>();
	private String message = "You can change this and the other settings later.";

	/** @param given by their labels */
	public Entries(Map<String, String> given, Decisions decisions) {
		this.given = Map.copyOf(given);
		this.decisions = decisions;
		identities = new Identities(given.getOrDefault(Identities.SEED, Identities.newSeed()));
	}

	public List<Entry> asked() {
		return List.copyOf(asked);
	}

	/** What the edit does, for the head of its dialog. */
	public String message() {
		return message;
	}

	void explain(String sentences) {
		message = sentences;
	}

	Decisions decisions() {
		return decisions;
	}

	Identities identities() {
		return identities;
	}

	String type() {
		return given.get(TYPE);
	}

	String optional(String label, String suggested, String hint) {
		return ask(label, suggested, hint, List.of());
	}

	/** Any text, or none. */
	String optional(String label, List<String> usual) {
		return ask(label, "", "", usual);
	}

	String text(String label, String suggested, String hint) {
		return required(label, optional(label, suggested, hint));
	}

	/** Any text; the first of the usual ones is suggested. */
	String text(String label, List<String> usual) {
		return required(label, ask(label, usual.getFirst(), "", usual));
	}

	/** Asks for a size that nothing suggests. {@link #complete} hands it over. */
	void size(String label, String hint, Consumer<Size> use) {
		String value = text(label, "", hint);
		pending.add(() -> {
			try {
				use.accept(SizeInput.ofStorage(value));
			} catch (RefusedEdit wrong) {
				throw new RefusedEdit(label + ": " + wrong.getMessage().replaceFirst("^Size: ", ""));
			}
		});
	}

	String choice(String label, List<String> choices) {
		String value = Optional.ofNullable(given.get(label)).filter(choices::contains)
				.or(() -> choices.stream().findFirst()).orElse("");
		asked.add(new Entry(label, value, "", choices, false));
		return value;
	}

	/** Returns what the chosen title stands for. With only one, nothing is asked. */
	<T> T choice(String label, SequencedMap<String, T> choices) {
		return choices.size() == 1 ? choices.firstEntry().getValue()
				: choices.get(choice(label, List.copyOf(choices.keySet())));
	}

	/** Asks for a property of an element. {@link #complete} writes it. */
	void field(String label, EObject element, Property property, String otherwise) {
		String suggested = property.written(element).orElse(otherwise);
		List<String> choices = property.choices(element);
		String value = choices.isEmpty() ? optional(label, suggested, "")
				: choice(label, Stream.concat(Stream.of(suggested), choices.stream()).distinct().toList());
		pending.add(() -> Entered.write(label, element, property, value));
	}

	/** The same for a property that may stay unset. */
	void optionalField(String label, EObject element, Property property, String hint) {
		String value = optional(label, "", hint);
		if (!value.isEmpty()) {
			pending.add(() -> Entered.write(label, element, property, value));
		}
	}

	/** @throws RefusedEdit with the label of the first value that is missing or wrong */
	void complete() {
		pending.forEach(Runnable::run);
		pending.clear();
	}

	private String ask(String label, String suggested, String hint, List<String> usual) {
		asked.add(new Entry(label, given.getOrDefault(label, suggested).replaceAll("^\\h+|[\\h\\v]+$", ""), hint, usual,
				true));
		return asked.getLast().value();
	}

	private String required(String label, String value) {
		if (value.isEmpty()) {
			pending.add(() -> {
				throw new RefusedEdit(label + ": Enter a value.");
			});
		}
		return value;
	}
}
