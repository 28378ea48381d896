package org.clusterwright.ui.wizards;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.model.values.Address;
import org.eclipse.osgi.util.NLS;

/** Shows the one answer for the nodes' addresses in a network, a first address or a list, as a cell for each node. */
final class AddressColumns {
	/** The first node's cell keeps the ID of the question. */
	private static final Pattern CELL = Pattern.compile("(net\\.[a-z]+)(?:\\.(\\d+))?\\.first");
	/** More columns do not fit the page. */
	private static final int MOST_NODES = 4;

	private AddressColumns() {
	}

	static List<Question> split(NewDesign draft, List<Question> questions) {
		int nodes = nodes(draft);
		List<Question> cells = new ArrayList<>();
		for (Question question : questions) {
			Matcher cell = CELL.matcher(question.id());
			if (nodes > MOST_NODES || !cell.matches()) {
				cells.add(question);
				continue;
			}
			List<String> addresses = addresses(question.value(), nodes);
			for (int node = 1; node <= nodes; node++) {
				String id = node == 1 ? question.id() : cell.group(1) + "." + node + ".first";
				String name = draft.question("node." + node + ".name").orElseThrow().value();
				cells.add(new Question(id, question.topic(), question.row(), NLS.bind(Messages.addressOf, name),
						List.of(), addresses.get(node - 1)));
			}
		}
		return cells;
	}

	static String questionId(String fieldId) {
		Matcher cell = CELL.matcher(fieldId);
		return cell.matches() ? cell.group(1) + ".first" : fieldId;
	}

	/** The answer that the text of any field gives. The other nodes follow the first until one of them is edited. */
	static Map<String, String> answer(NewDesign draft, String fieldId, String text) {
		Matcher cell = CELL.matcher(fieldId);
		if (nodes(draft) > MOST_NODES || !cell.matches()) {
			return Map.of(fieldId, text);
		}
		String id = questionId(fieldId);
		String before = draft.question(id).orElseThrow().value();
		int node = cell.group(2) == null ? 1 : Integer.parseInt(cell.group(2));
		if (node == 1 && (!before.contains(",") || text.contains(","))) {
			return Map.of(id, text);
		}
		List<String> addresses = addresses(before, nodes(draft));
		addresses.set(node - 1, text.replace(",", ""));
		return Map.of(id, String.join(",", addresses));
	}

	private static int nodes(NewDesign draft) {
		return (int) draft.questions().stream().filter(question -> question.id().matches("node\\.\\d+\\.name")).count();
	}

	private static List<String> addresses(String answer, int nodes) {
		String[] given = answer.split(", *", -1);
		List<String> addresses = new ArrayList<>();
		for (int i = 0; i < nodes; i++) {
			if (i < given.length) {
				addresses.add(given[i]);
			} else {
				addresses.add(given.length == 1 ? following(answer, i) : "");
			}
		}
		return addresses;
	}

	private static String following(String first, int distance) {
		try {
			return Address.parse(first.strip()).plus(distance).toString();
		} catch (IllegalArgumentException e) {
			// It is still being typed.
			return "";
		}
	}
}
