package org.clusterwright.dsl;

import com.google.inject.Singleton;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.antlr.runtime.Token;
import org.clusterwright.dsl.parser.antlr.internal.InternalClusterDslParser;
import org.eclipse.xtext.parser.antlr.ITokenDefProvider;

/** The names of the tokens as the parser has them, instead of parsing ANTLR's file of them again. */
@Singleton
class ClusterTokens implements ITokenDefProvider {

	private final Map<Integer, String> names;

	ClusterTokens() {
		Map<Integer, String> byType = new HashMap<>();
		for (int type = Token.MIN_TOKEN_TYPE; type < InternalClusterDslParser.tokenNames.length; type++) {
			byType.put(type, InternalClusterDslParser.tokenNames[type]);
		}
		names = Collections.unmodifiableMap(byType);
	}

	@Override
	public Map<Integer, String> getTokenDefMap() {
		return names;
	}
}
