package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.catalog.StackName;

/** The option that every verb has: {@code --stack NAME} goes before what a design says. {@code others} are the words without it. */
record StackOption(Optional<StackName> stack, List<String> others) {
	private static final String NAME = "--stack";

	static StackOption of(List<String> words) throws UsageException {
		Optional<StackName> stack = Optional.empty();
		List<String> others = new ArrayList<>();
		for (int i = 0; i < words.size(); i++) {
			String word = words.get(i);
			if (word.equals("--")) {
				others.addAll(words.subList(i, words.size()));
				break;
			}
			if (!word.equals(NAME) && !word.startsWith(NAME + "=")) {
				others.add(word);
				continue;
			}
			if (stack.isPresent()) {
				throw new UsageException(NAME + " is given more than once");
			}
			if (word.equals(NAME) && ++i == words.size()) {
				throw new UsageException(NAME + " needs a value: " + names());
			}
			stack = Optional.of(named(word.equals(NAME) ? words.get(i) : word.substring(NAME.length() + 1)));
		}
		return new StackOption(stack, others);
	}

	private static StackName named(String written) throws UsageException {
		return StackName.of(written).orElseThrow(() -> new UsageException("unknown stack " + written + "; the stacks are " + names()));
	}

	private static String names() {
		return String.join(", ", StackName.all());
	}
}
