package dev.kvorum.server.node;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws commands of all families from a seed, some of them wrong. It leaves out what depends on chance, on the clock,
 * on the processor's floating point, or on the version of Redis.
 */
final class FamilyCommands {

    static final List<String> KINDS = List.of("str", "hash", "set", "list", "zset", "stream");

    /**
     * Words in lower case are drawn; {@code a|b} is one of both; {@code a?} may be left out; {@code a+b} is two words.
     */
    private static final List<String> FORMS =
            """
            GET|STRLEN|INCR|DECR|GETDEL str, SET str value|int NX|XX? GET? KEEPTTL|EXAT+sec|PXAT+ms?, MGET str any
            SETNX|GETSET|APPEND str value, SETEX|PSETEX str 0|X value, MSET|MSETNX str value str int?
            INCRBY|DECRBY str int, INCRBYFLOAT str score, GETRANGE|SUBSTR str int int, SETRANGE str small|-1 value
            GETEX str PERSIST|EXAT+sec|PXAT+1|BOGUS?, LCS str str LEN|IDX|IDX? MINMATCHLEN+small? WITHMATCHLEN?
            SETBIT str small|77|-1 0|1|1|2, GETBIT str int, BITCOUNT str index+index|index+index+BIT|0+-1+BYTE?
            BITPOS str 0|1|0|1|2 index|index+index|index+index+BIT?, BITOP AND|OR|XOR|NOT str str str?
            BITFIELD str OVERFLOW+SAT|OVERFLOW+FAIL? SET|INCRBY bits small|#2 index|300|-300 GET+bits+small?
            BITFIELD_RO str GET bits small, DEL|UNLINK|EXISTS|TOUCH any any?, TYPE|EXPIRETIME|PEXPIRETIME|PERSIST any
            EXPIREAT any sec NX|XX|GT|LT?, PEXPIREAT any ms, EXPIRE|PEXPIRE any -1|X, TTL|PTTL|MEMORY+USAGE ABSENT
            RENAME|RENAMENX|COPY hash+hash|set+set|list+list|zset+zset|stream+stream|any+any
            COPY hash+hash|list+list|zset+zset|any+any REPLACE, PING|ECHO|PUBLISH+CHANNEL value
            HSET|HMSET hash member value|int member+value|member?, HSETNX hash member value, HDEL hash member member?
            HGET|HEXISTS|HSTRLEN hash member, HMGET hash member member, HLEN|HGETALL|HKEYS|HVALS hash
            HINCRBY hash member int, HINCRBYFLOAT hash member small|0.25|X, HRANDFIELD hash 0|9999|X WITHVALUES?
            HSCAN+hash|SSCAN+set|ZSCAN+zset X|0+COUNT+0|0+COUNT+99999+MATCH+12
            SADD|SADD|SREM|SMISMEMBER set member member?, SISMEMBER set member, SCARD|SMEMBERS set
            SMOVE set set member, SPOP set 0|-1|9999, SRANDMEMBER set 0|9999, SUNION|SINTER|SDIFF set set? set?
            SUNIONSTORE|SINTERSTORE|SDIFFSTORE set set set?, SINTERCARD 2|2|0|1 set set LIMIT+int?
            LPUSH|RPUSH|LPUSHX|RPUSHX list member member?, LPOP|RPOP list int?, LLEN list, LINDEX list int
            LRANGE list int int, LTRIM list small -1|-3|-150|int, LSET list int member, LREM list index member
            LINSERT list BEFORE|AFTER|X member member, LPOS list member RANK+index? COUNT+int? MAXLEN+int?
            LMOVE list list side side, RPOPLPUSH list list, LMPOP 1+list|2+list+list side COUNT+int?
            BLPOP|BRPOP list list? wait, BLMOVE list list side side wait, BRPOPLPUSH list list wait
            BLMPOP wait 2 list list side COUNT+small?, SORT|SORT_RO list|set|zset ALPHA? DESC? LIMIT+index+index?
            SORT list|set ALPHA STORE list, SORT lex|geo BY NOSORT DESC? LIMIT+small+small?
            SORT|SORT_RO list|set|zset BY weights|fields DESC? LIMIT+index+small? GET+#? GET+weights? GET+fields?
            SORT list|set ALPHA GET weights|fields|NONE GET # STORE list, SORT lex BY NOSORT LIMIT 0 9 GET fields
            PFADD hll token? token?, PFADD hll tokens, PFCOUNT hll hll?, PFCOUNT any any, PFMERGE hll hll? hll?
            GETRANGE hll 0+7|16+-1, PFDEBUG ENCODING|DECODE|ENCODING|DECODE|TODENSE|GETREG|X hll
            OBJECT REFCOUNT+lex|ENCODING+hll|ENCODING+ABSENT|IDLETIME+ABSENT|FREQ+ABSENT
            GEOADD geo NX|XX? CH? lon lat member lon+lat+member|X?, GEOPOS|GEOHASH geo member member?
            GEODIST geo member member unit?, ZRANGE geo 0 -1 WITHSCORES, ZRANGE found 0 -1
            GEOSEARCH geo FROMMEMBER+member|FROMLONLAT+lon+lat BYRADIUS+far|BYBOX+far+far unit ASC|DESC? WITHCOORD?
            GEOSEARCH geo FROMLONLAT lon lat BYBOX far far unit COUNT+small? ANY? WITHDIST? WITHHASH?
            GEOSEARCHSTORE found geo FROMLONLAT lon lat BYRADIUS far unit COUNT+small? DESC? STOREDIST?
            GEORADIUS|GEORADIUS_RO geo lon lat far unit COUNT+small+ANY? ASC? WITHDIST|STORE+found|STOREDIST+found?
            GEORADIUSBYMEMBER|GEORADIUSBYMEMBER_RO geo member far unit WITHHASH|STORE+found? COUNT+small?
            ZADD zset NX|XX? GT|LT? CH? INCR? score member, ZADD zset score member score member, ZCARD zset
            ZINCRBY zset score member, ZREM|ZMSCORE zset member member?, ZSCORE|ZRANK|ZREVRANK zset member
            ZCOUNT|ZCOUNT|ZREMRANGEBYSCORE zset bound bound, ZRANGE|ZREVRANGE zset int int WITHSCORES?
            ZRANGE zset bound bound BYSCORE REV? LIMIT+index+index? WITHSCORES?, ZREMRANGEBYRANK zset index index
            ZRANGEBYSCORE|ZREVRANGEBYSCORE zset bound bound WITHSCORES? LIMIT+small+index?
            ZRANGESTORE zset zset index+index|bound+bound+BYSCORE REV?, ZPOPMIN|ZPOPMAX zset int?
            ZMPOP|BZMPOP+wait 1+zset|2+zset+zset MIN|MAX COUNT+int?, BZPOPMIN|BZPOPMAX zset zset? wait
            ZUNION|ZINTER 2 zset zset|set WEIGHTS+2+3? AGGREGATE+MIN|AGGREGATE+MAX? WITHSCORES?
            ZUNIONSTORE|ZINTERSTORE|ZDIFFSTORE zset 2 zset zset|set, ZDIFF 2|2|0 zset zset|set WITHSCORES?
            ZINTERCARD 2 zset zset LIMIT+int?, ZRANDMEMBER zset 0|9999 WITHSCORES?, ZADD lex 0 member 0 member
            ZLEXCOUNT|ZLEXCOUNT|ZREMRANGEBYLEX lex edge edge, ZRANGE lex edge edge BYLEX REV? LIMIT+small+index?
            ZRANGEBYLEX|ZREVRANGEBYLEX lex edge edge LIMIT+small+index?
            XADD stream NOMKSTREAM? MAXLEN+250|MINID+id? next|next|id member value, XADD stream next member value
            XLEN stream, XRANGE stream -|id|open id|open|plus COUNT+int?, XREVRANGE stream plus|id -|id COUNT+small?
            XDEL stream id id?, XSETID stream next, XTRIM stream MAXLEN+int|MINID+id|MAXLEN+=+200
            XREAD COUNT+small? STREAMS stream+id|stream+$|stream+stream+id+id
            XGROUP CREATE stream group id|$|0 MKSTREAM|ENTRIESREAD+index?, XGROUP DESTROY stream group|X|X
            XGROUP SETID stream group id|$|- ENTRIESREAD+index?, XGROUP DELCONSUMER stream group reader|idler
            XGROUP CREATECONSUMER stream group idler, XACK stream group id id? id?, XINFO GROUPS stream
            XREADGROUP GROUP group reader COUNT+small? NOACK? STREAMS stream+>|stream+id|stream+stream+>+id|stream+$
            XREADGROUP GROUP group reader COUNT index STREAMS stream >|0, XPENDING stream group
            XPENDING stream group IDLE+0|IDLE+9999999? -|id|open plus|id int reader?
            XCLAIM stream group reader 0|0|9999999|X id id? FORCE? JUSTID? IDLE+small? RETRYCOUNT+index? LASTID+id?
            XAUTOCLAIM stream group reader 0|0|9999999 -|id|open COUNT+int? JUSTID?
            """.lines().flatMap(line -> Stream.of(line.split(", ", -1))).toList();

    /** The commands that Redis 7.0 lacks, among older ones for the same keys. They are compared with Valkey 9. */
    private static final List<String> NEWER_FORMS =
            """
            HEXPIREAT hash sec|sec|1 NX|XX|GT|LT? LT? fields, HPEXPIREAT hash ms|ms|0 NX|XX|GT|LT? fields
            HEXPIRE|HPEXPIRE hash 0|-1|X|9223372036854775807 XX|GT? fields, HPERSIST|HGETDEL hash fields
            HEXPIRETIME|HPEXPIRETIME hash fields, HPEXPIRETIME hash fields, HTTL|HPTTL ABSENT fields
            HGETEX hash PERSIST|EXAT+sec|PXAT+ms|EX+0|PX+-1|KEEPTTL? PERSIST|BOGUS? fields, HGETEX hash PXAT+ms fields
            HSETEX hash NX|XX? FNX|FXX? KEEPTTL|EXAT+sec|PXAT+ms|PX+0? pairs, HSETEX hash EXAT+sec|PXAT+ms|EX+X pairs
            HSET|HSETNX hash member value|small, HDEL|HMGET hash member member?, HINCRBY|HINCRBYFLOAT hash member small
            HGET|HEXISTS|HSTRLEN hash member, HLEN|HGETALL|HKEYS|HVALS|EXISTS|TYPE|PEXPIRETIME|PERSIST hash
            HRANDFIELD hash 9999 WITHVALUES?, HSCAN hash 0 COUNT 99999 MATCH 3, PEXPIREAT hash ms
            COPY hash hash REPLACE?, RENAMENX hash hash
            """.lines().flatMap(line -> Stream.of(line.split(", ", -1))).toList();

    private final SplittableRandom luck;
    private final int size;
    private final String prefix;
    private final List<String> drawnKeys = new ArrayList<>();
    private int lastId;

    /** The size is about the number of elements with which collections begin. */
    FamilyCommands(int seed, int size) {
        this.luck = new SplittableRandom(seed);
        this.size = size;
        this.prefix = seed + ":";
    }

    static boolean draws(String name) {
        return Stream.concat(FORMS.stream(), NEWER_FORMS.stream())
                .anyMatch(form ->
                        List.of(form.split(" ", -1)[0].split("[|+]", -1)).contains(name));
    }

    List<String> keys(String kind) {
        return List.of(prefix + kind + 0, prefix + kind + 1);
    }

    /** The keys of the command that was drawn last. */
    List<String> lastKeys() {
        return List.copyOf(drawnKeys);
    }

    List<String> next() {
        drawnKeys.clear();
        return drawn(FORMS.get(luck.nextInt(FORMS.size())));
    }

    List<String> nextNewer() {
        drawnKeys.clear();
        return drawn(NEWER_FORMS
                .get(luck.nextInt(NEWER_FORMS.size()))
                .replace("fields", "FIELDS 1+member|2+member+member|3+member+member+member|2+member|X+member")
                .replace("pairs", "FIELDS 1+member+small|2+member+value+member+small|2+member+value"));
    }

    List<List<String>> filling() {
        List<List<String>> commands = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            commands.add(drawn("HSET " + keys("hash").get(i) + " member value|index".repeat(size)));
            commands.add(drawn("SADD " + keys("set").get(i) + " member".repeat(size)));
            commands.add(drawn("RPUSH " + keys("list").get(i) + " member".repeat(size)));
            commands.add(drawn("ZADD " + keys("zset").get(i) + " index member".repeat(size)));
        }
        commands.add(drawn("ZADD lex" + " 0 member".repeat(size)));
        commands.add(drawn("GEOADD geo" + " lon lat member".repeat(size)));
        for (int i = 0; i < 5; i++) {
            commands.add(drawn("SET " + prefix + "weight" + i + " index"));
            commands.add(drawn("HSET " + prefix + "weight" + (5 + i) + " F index"));
        }
        commands.add(List.of("MULTI"));
        for (int i = 0; i < size; i++) {
            commands.add(drawn("XADD " + keys("stream").getFirst() + " next member value"));
        }
        for (String group : List.of("g0", "g1")) {
            String key = keys("stream").getFirst();
            commands.add(List.of("XGROUP", "CREATE", key, group, "0", "MKSTREAM"));
            commands.add(drawn("XREADGROUP GROUP " + group + " reader COUNT " + size / 2 + " STREAMS " + key + " >"));
        }
        commands.add(List.of("EXEC"));
        return commands;
    }

    private List<String> drawn(String form) {
        List<String> words = new ArrayList<>();
        for (String part : form.split(" ", -1)) {
            if (!part.endsWith("?") || luck.nextBoolean()) {
                for (String word : one(part.replace("?", "").split("\\|", -1)).split("\\+", -1)) {
                    words.addAll(words(word));
                }
            }
        }
        return words;
    }

    private List<String> words(String word) {
        return switch (word) {
            case "tokens" ->
                Stream.generate(() -> argument("token")).limit(2L * size).toList();
            case "weights", "fields" -> {
                drawnKeys.add(prefix + "weight0");
                yield List.of(prefix + "weight*" + (word.equals("fields") ? "->F" : ""));
            }
            case "geo", "found", "hll" -> {
                drawnKeys.add(prefix + word + (word.equals("hll") ? luck.nextInt(3) : ""));
                yield List.of(drawnKeys.getLast());
            }
            default -> List.of(KINDS.contains(word) || word.matches("any|lex|ABSENT") ? key(word) : argument(word));
        };
    }

    /** All members of the key "lex" have one score, without which Redis does not define ranges of names. */
    private String key(String kind) {
        String drawn = kind.equals("any") || luck.nextInt(30) == 0 ? KINDS.get(luck.nextInt(KINDS.size())) : kind;
        drawnKeys.add(kind.matches("lex|ABSENT") ? prefix + kind : keys(drawn).get(luck.nextInt(2)));
        return drawnKeys.getLast();
    }

    private String argument(String word) {
        return switch (word) {
            case "value" -> one("", "abc", "a\r\nb", "\u00FF\u0080", "xbc".repeat(40), "3.5", "007", " 5", "1e-0");
            case "member" -> member(luck.nextInt(size + 3));
            case "small" -> "" + luck.nextInt(10);
            case "index" -> "" + (luck.nextBoolean() ? luck.nextInt(-4, 10) : luck.nextInt(-size - 2, size + 2));
            case "int" -> luck.nextInt(8) > 0 ? argument("index") : one("x", "", "1.5", "4611686018427387904");
            case "score" -> luck.nextInt(8) > 0 ? argument("index") + one("", ".5") : one("inf", "-inf", "nan", "1e2");
            case "bound" -> one("", "(") + one(argument("score"), argument("score"), "-inf", "+inf");
            case "edge" -> one("[" + argument("member"), "(" + argument("member"), one("-", "+", "-", "+", "x"));
            case "sec" -> "900000000" + argument("small");
            case "ms" -> argument("sec") + one("000", "700");
            case "bits" -> one("u1", "i1", "u8", "i5", "i16", "u63", "i64", "u64");
            case "side" -> one("LEFT", "RIGHT", "left", "right", "UP");
            case "wait" -> one("0.01", "0.01", "0.01", "0.01", "-1");
            case "next" -> ++lastId + one("-1", "-*", "");
            case "id" -> luck.nextInt(lastId + 2) + one("", "-0", "-1", "", "-0", "-1", "-x");
            case "open" -> "(" + argument("id");
            case "group" -> one("g0", "g0", "g0", "g1", "g1", "g2");
            case "reader" -> one("r", "r0", "r\u00E9");
            // Never reads. Since Redis 7.2, a read that finds nothing creates its consumer too.
            case "idler" -> one("i0", "i1");
            case "token" -> Long.toString(luck.nextLong() >>> luck.nextInt(64), 36);
            case "lon" -> "" + (luck.nextInt(4) == 0 ? luck.nextDouble(-180, 180) : luck.nextDouble(-1, 1));
            case "lat" -> "" + (luck.nextInt(4) == 0 ? luck.nextDouble(-85, 85) : luck.nextDouble(50, 52));
            case "far" -> one("0", "30", "90.5", "2000", "15000", "80000", "80000", one("-1", "x"));
            case "unit" -> one("m", "km", "KM", "km", "mi", "ft", one("mi", "yd"));
            case "plus" -> "+";
            default -> word;
        };
    }

    /** Most members of a large collection are long, so that it has many pages. */
    private static String member(int number) {
        return number < 20 ? "" + number : number + "\u00E9-".repeat(number % 100);
    }

    private String one(String... choices) {
        return choices[luck.nextInt(choices.length)];
    }
}
