package org.clusterwright.model.cibedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.common.util.EList;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Changes written statements that amount to {@code before} so that they amount to {@code after}. Where the two agree,
 * the author's own spelling and comments stay.
 */
final class StatementMerge {
	private final Function<Statement, String> ids;
	/** By name, since a resource that moves into or out of a group keeps its text. */
	private final Map<String, CibStatement> writtenResources = new HashMap<>();
	private final Map<String, CibStatement> earlierResources = new HashMap<>();

	private StatementMerge(Function<Statement, String> ids) {
		this.ids = ids;
	}

	/** @param ids the ID of a constraint, whether it is written or derived */
	static void run(Block block, List<CibStatement> before, List<CibStatement> after, Function<Statement, String> ids) {
		StatementMerge merge = new StatementMerge(ids);
		index(block.getStatements(), merge.writtenResources);
		index(before, merge.earlierResources);
		merge.merge(block, before, after);
	}

	private static void index(List<? extends Statement> statements, Map<String, CibStatement> byName) {
		for (Statement statement : statements) {
			if (statement instanceof ResourceStatement resource) {
				byName.putIfAbsent(resource.getName(), resource);
				index(resource.getStatements(), byName);
			}
		}
	}

	private CibStatement movedOrNew(ResourceStatement wanted) {
		CibStatement own = writtenResources.remove(wanted.getName());
		if (own != null) {
			EcoreUtil.remove(own);
			return updated(own, earlierResources.getOrDefault(wanted.getName(), own), wanted);
		}
		Statements.all(wanted, ResourceStatement.class)
				.forEach(member -> EcoreUtil.replace(member, movedOrNew(member)));
		return wanted;
	}

	private CibStatement updated(CibStatement own, CibStatement old, CibStatement wanted) {
		assign(own, old, wanted);
		merge(own, Statements.all(old, CibStatement.class), Statements.all(wanted, CibStatement.class));
		return own;
	}

	private void merge(Block block, List<CibStatement> before, List<CibStatement> after) {
		Map<String, List<CibStatement>> was = families(before);
		Map<String, List<CibStatement>> will = families(after);
		Map<String, List<CibStatement>> written = families(Statements.all(block, CibStatement.class));
		Stream.concat(will.keySet().stream(), was.keySet().stream()).distinct().forEach(family -> {
			List<CibStatement> old = was.getOrDefault(family, List.of());
			List<CibStatement> wanted = will.getOrDefault(family, List.of());
			if (!EcoreUtil.equals(old, wanted)) {
				merge(block, byKey(written.getOrDefault(family, List.of())), byKey(old), byKey(wanted));
			}
		});
	}

	private void merge(Block block, Map<String, CibStatement> written, Map<String, CibStatement> before, Map<String,
			CibStatement> after) {
		boolean sameLines = written.keySet().equals(before.keySet());
		List<CibStatement> result = new ArrayList<>();
		after.forEach((key, wanted) -> {
			CibStatement own = written.remove(key);
			if (own != null) {
				// A clause that the author has split into lines says only a part of its counterpart.
				CibStatement old = sameLines || !(own instanceof CibClause) ? before.getOrDefault(key, own) : own;
				result.add(updated(own, old, wanted));
			} else {
				result.add(wanted instanceof ResourceStatement resource ? movedOrNew(resource) : wanted);
			}
		});
		written.entrySet().stream().filter(e -> e.getValue() instanceof CibClause || before.containsKey(e.getKey()))
				.forEach(entry -> block.getStatements().remove(entry.getValue()));
		place(block, result);
	}

	private static void assign(CibStatement own, CibStatement old, CibStatement wanted) {
		for (EAttribute attribute : own.eClass().getEAllAttributes()) {
			if (!Objects.equals(old.eGet(attribute), wanted.eGet(attribute))) {
				own.eSet(attribute, wanted.eGet(attribute));
			}
		}
		if (!EcoreUtil.equals(headParts(old), headParts(wanted))) {
			own.eClass().getEAllContainments().stream().filter(feature -> feature != Literals.BLOCK__STATEMENTS)
					.forEach(feature -> own.eSet(feature, List.copyOf((List<?>) wanted.eGet(feature))));
		}
	}

	private static List<EObject> headParts(CibStatement statement) {
		return statement.eContents().stream().filter(part -> !(part instanceof Statement)).toList();
	}

	private static void place(Block block, List<CibStatement> wanted) {
		EList<Statement> all = block.getStatements();
		int previous = -1;
		for (CibStatement statement : wanted) {
			if (statement.eContainer() == block) {
				int now = all.indexOf(statement);
				previous = Math.max(previous, now);
				all.move(previous, now);
			} else if (previous >= 0) {
				all.add(++previous, statement);
			} else {
				wanted.stream().filter(other -> other.eContainer() == block).findFirst().ifPresentOrElse(
						next -> all.add(all.indexOf(next), statement), () -> insert(block, statement));
				previous = all.indexOf(statement);
			}
		}
	}

	/** In a resource, parameters come first, and its members last. */
	private static void insert(Block block, CibStatement statement) {
		if (block instanceof CibStatement) {
			block.getStatements().add(statement.getKind().equals("params") ? 0
					: (int) block.getStatements().stream().takeWhile(CibClause.class::isInstance).count(), statement);
		} else {
			Insertions.put(block, statement);
		}
	}

	/** Order only matters within a family. */
	private static Map<String, List<CibStatement>> families(List<CibStatement> statements) {
		return statements.stream().collect(Collectors.groupingBy(
				s -> s instanceof CibClause || s.getKind().equals("tag") ? s.getKind() : s.eClass().getName(),
				LinkedHashMap::new, Collectors.toList()));
	}

	private Map<String, CibStatement> byKey(List<CibStatement> statements) {
		Map<String, Integer> uses = new HashMap<>();
		Map<String, CibStatement> found = new LinkedHashMap<>();
		for (CibStatement statement : statements) {
			String name = switch (statement) {
				case ResourceStatement resource -> resource.getName();
				case CibClause clause -> clause.getAction() + " " + clause.getLabel();
				default -> ids.apply(statement);
			};
			found.put(uses.merge(name, 1, Integer::sum) + " " + name, statement);
		}
		return found;
	}
}
