//! The few words that the reader knows. They spare a question that the structure of a text would leave open.

use flotilla_text::i18n::is_wide;

fn letters(text: &str) -> String {
    let letters = text.chars().filter(|c| c.is_alphabetic());
    letters.flat_map(char::to_lowercase).collect()
}

/// Most pieces of a log are numbers, which need no search.
fn is_one_of(text: &str, words: &str) -> bool {
    let letters = letters(text);
    !letters.is_empty() && words.split(' ').any(|word| word == letters)
}

fn has_one_of(text: &str, words: &str) -> bool {
    let letters = letters(text);
    !letters.is_empty() && words.split(' ').any(|word| letters.contains(word))
}

/// An empty log, or an empty cell of a table.
pub(super) fn is_nothing(text: &str) -> bool {
    let words = "empty emptylog noentries none nil null ø vacío vacio vazio 空 无 空日志";
    let is_word = is_one_of(text, words) && !text.contains(|c: char| c.is_ascii_digit());
    matches!(text, "-" | "--" | "_" | "." | "∅" | "") || is_word
}

const DOWN: &str = "down crashed crashes crash dead failed fails offline stopped caído caido caídos caidos inactivo inactivos inativo inativos foradoar 宕机 崩溃 故障 下线";

pub(super) fn is_down(text: &str) -> bool {
    let text = text.trim();
    let verbs = ["is ", "has ", "está ", "已"].iter();
    let text = verbs.fold(text, |text, verb| text.strip_prefix(verb).unwrap_or(text));
    is_one_of(text, DOWN) && !text.contains(|c: char| c.is_ascii_digit() || c == '?')
}

/// `true` if the word says that some server cannot vote. The noun in "the logs after a crash" does not say that.
pub(super) fn excludes_voter(word: &str) -> bool {
    let is_excluded = is_down(word) || is_one_of(word, "learner learners partitioned isolated");
    is_excluded && !is_one_of(word, "crash")
}

/// Chinese has no spaces, so one of its words can have the word for "down" inside.
pub(super) fn mentions_down(sentence: &str) -> bool {
    let says_down =
        |word: &String| is_down(word) || (word.starts_with(is_wide) && has_one_of(word, DOWN));
    split(sentence).iter().any(says_down)
}

/// Portuguese has three words for "down". This makes one of them, so that it can be found in a sentence.
pub(super) fn join_down(sentence: &str) -> String {
    sentence
        .replace("fora do ar", "foradoar")
        .replace("Fora do ar", "foradoar")
}

pub(super) fn tells_of_crash(sentence: &str) -> bool {
    has_one_of(sentence, "crashes fails")
}

/// Splits a sentence into words, also where Chinese meets Latin letters.
pub(super) fn split(sentence: &str) -> Vec<String> {
    let chars = Vec::from_iter(sentence.chars());
    let kind = |&c: &char| (c.is_alphanumeric(), is_wide(c));
    let chunks = chars.chunk_by(|one, next| kind(one) == kind(next));
    chunks
        .filter(|letters| letters[0].is_alphanumeric())
        .map(String::from_iter)
        .collect()
}

/// A word that leaves the meaning of "S4 and S5 are down" as it is.
pub(super) fn is_joiner(word: &str) -> bool {
    let words = "and both the is are has have now y e el los o os está están estão 和 与 都";
    is_one_of(word, words) && word != "E" && !word.contains(char::is_numeric)
}

pub(super) fn is_and(word: &str) -> bool {
    matches!(word, "and" | "y" | "e" | "和" | "与")
}

/// The first word of a heading or a caption, as in "Question 3".
pub(super) fn names_part_of_text(word: &str) -> bool {
    let words = "question exercise problem task part figure fig table example quiz pregunta ejercicio problema parte \
        figura tabla ejemplo questão exercício tabela exemplo 问题 习题 练习 图 表";
    is_one_of(word, words)
}

/// `true` for `Q3`.
pub(super) fn may_number_question(word: &str) -> bool {
    word.strip_prefix('Q')
        .is_some_and(|rest| rest.parse::<u8>().is_ok())
}

/// `true` for "twice" and "three times".
pub(super) fn says_how_often(text: &str) -> bool {
    let last = text.rsplit(' ').next().unwrap_or(text);
    is_one_of(last, "twice thrice times veces vezes")
}

/// A number in digits or in words, or "the others". The words for "one" in the other languages are also their articles.
pub(super) fn is_quantity(word: &str) -> bool {
    let words = "zero one two three four five six seven eight nine ten second third fourth fifth sixth seventh eighth \
        ninth twice uno dos tres cuatro cinco seis siete ocho nueve diez dois duas três quatro sete oito nove dez \
        other others remaining demás demais restantes";
    let is_numeral = |c: char| c.is_numeric() || "二两三四五六七八九十".contains(c);
    word.contains(is_numeral) || word.contains("其余") || is_one_of(word, words)
}

pub(super) fn is_points(word: &str) -> bool {
    is_one_of(
        word,
        "point points pt pts mark marks punto puntos ponto pontos 分",
    )
}

/// A part of a server's state that the reader knows, and that no answer uses.
pub(super) fn is_known_field(name: &str) -> bool {
    let words = "commit commitindex commitidx lastapplied currentterm votedfor vote lead nextindex matchindex state status estado 状态 当前任期";
    let gives_start = is_one_of(name, "lastincludedindex snapshot firstindex fromindex");
    is_one_of(name, words) || gives_start || is_term(name) || is_role(name)
}

/// The value of a field that is not set. It may also be an empty log.
pub(super) fn is_unset(text: &str) -> bool {
    is_one_of(text, "none nil null")
}

/// The word between the ends of a range, as in "S1 to S3".
pub(super) fn joins_range(word: &str) -> bool {
    let words = "to through thru till until a al hasta ao até 到 至";
    is_one_of(word, words) && word.chars().all(char::is_alphabetic)
}

pub(super) fn is_part_of_range(word: &str) -> bool {
    joins_range(word) || is_one_of(word, "all from de del desde do 从")
}

pub(super) fn is_server(text: &str) -> bool {
    is_one_of(
        text,
        "server servers node nodes replica peer process id servidor servidores nodo nó 节点 服务器",
    )
}

/// The name of a leader whose followers are `F1`, `F2` and so on.
pub(super) const LEADER: &str = "L";

pub(super) fn has_role(text: &str) -> bool {
    !is_variable(text)
        && has_one_of(
            text,
            "leader follower candidat primary master líder lider seguidor 领导 跟随 候选",
        )
}

/// A role and nothing else, or the heading of a column of roles.
pub(super) fn is_role(text: &str) -> bool {
    let words = "leader follower candidate precandidate primary master líder lider seguidor candidato 领导 领导人 领导者 跟随者 候选人 候选者 role rol papel 角色";
    let role = match text.split_once([':', '=']) {
        Some((key, value)) if is_one_of(key, "role state") => value,
        _ => text,
    };
    is_one_of(role, words) && !text.contains(char::is_numeric)
}

pub(super) fn is_log(text: &str) -> bool {
    is_one_of(
        text,
        "log logs slog terms entries logentries logterms registro 日志",
    )
}

pub(super) fn is_total(text: &str) -> bool {
    is_one_of(
        text,
        "total totals grandtotal sum count copies totales totais suma soma 合计 总计 总数",
    )
}

pub(super) fn is_term(text: &str) -> bool {
    is_one_of(text, "term t término termo mandato 任期")
}

/// The name of a list with the term of each entry.
pub(super) fn names_terms(text: &str) -> bool {
    is_one_of(
        text,
        "term terms logterms término términos termo termos mandato mandatos 任期",
    )
}

pub(super) fn mentions_term(text: &str) -> bool {
    split(text).iter().any(|word| is_term(word))
}

pub(super) fn has_index(text: &str) -> bool {
    !is_variable(text)
        && has_one_of(
            text,
            "index indices idx índice indice slot position entry 索引 下标",
        )
}

/// A variable of Figure 2 other than the log, or a setting of the cluster.
pub(super) fn is_variable(text: &str) -> bool {
    let words = "commit applied voted currentterm nextindex matchindex lastlog lastterm lastindex prevlog peers quorum quórum majority mayoría maioria clustersize timeout 提交 当前任期 多数";
    has_one_of(text, words)
}

/// A word to which the number after it belongs, as in "term 3".
pub(super) fn takes_number(word: &str) -> bool {
    is_variable(word) || is_term(word) || is_last_term(word) || has_index(word)
}

/// A part of a server's state under a name that Figure 2 does not have.
pub(super) fn is_state(word: &str) -> bool {
    is_one_of(word, "vote votes lead epoch id len length size") || names_snapshot(word)
}

/// A verb that leads a log, as in "S1 stores: 1".
pub(super) fn says_stores(word: &str) -> bool {
    is_one_of(
        word,
        "has have stores stored holds keeps contains tiene guarda almacena tem armazena 有 存储 保存",
    )
}

/// A word to which a number beside it hardly belongs, as in "S1 has 1 1 2" or "1 1 2 leader".
pub(super) fn takes_no_number(word: &str) -> bool {
    has_role(word) || is_log(word) || is_joiner(word) || is_down(word)
}

/// The label of a line below a server's name.
pub(super) fn is_field(text: &str) -> bool {
    is_log(text) || is_term(text) || is_variable(text)
}

/// A word that can head a row or a column.
pub(super) fn is_about_rows(text: &str) -> bool {
    let is_word = !text.contains(char::is_numeric) && text.chars().count() > 1;
    has_index(text)
        || is_variable(text)
        || (is_word && (is_term(text) || is_log(text) || is_server(text)))
}

pub(super) fn is_last_term(text: &str) -> bool {
    is_one_of(text, "lastterm lastlogterm logterm")
}

pub(super) fn is_last_index(text: &str) -> bool {
    is_one_of(text, "lastindex lastlogindex logindex loglength length")
}

/// Beside the term of a last entry, this is its index.
pub(super) fn is_index(text: &str) -> bool {
    is_one_of(text, "index idx índice indice 索引")
}

pub(super) fn is_log_end(text: &str) -> bool {
    is_one_of(
        text,
        "last lastlog lastlogid lastid lastentry lastlogentry logid latest tail",
    )
}

/// A name for the last index before the entries that a row shows.
pub(super) fn names_snapshot(text: &str) -> bool {
    has_one_of(
        text,
        "lastincluded snap compact baseindex logbase instantán instantân 快照",
    ) || (has_one_of(text, "offset") && is_only_about_start(text))
}

/// A name for the index of the first entry that a row shows.
pub(super) fn names_first_index(text: &str) -> bool {
    let words = "firstindex firstidx firstlogindex startindex startidx logstart fromindex startsat startingat beginsat";
    has_one_of(text, words)
}

/// `true` for "log starts at index", but not for "conflict from index" or "timer starts at".
pub(super) fn is_only_about_start(text: &str) -> bool {
    let words = "starting starts start begins first from offset indexes indices índices index índice indice idx positions position slots slot entries entry shown onwards logs log its the at on to 索引 下标";
    let others = words
        .split(' ')
        .fold(letters(text), |rest, word| rest.replace(word, " "));
    others.trim().is_empty()
}

/// The letters before the number in the name of an entry, as in `e21`.
pub(super) fn names_entry(text: &str) -> bool {
    is_one_of(text, "e entry i idx index")
}

/// A word of a command that another spelling leaves out: `set x 1` is `x=1`.
pub(super) fn is_optional_in_command(word: &str) -> bool {
    says_write(word) || ["cmd", "command"].contains(&word)
}

pub(super) fn says_write(word: &str) -> bool {
    ["set", "put", "write"]
        .iter()
        .any(|verb| word.eq_ignore_ascii_case(verb))
}

/// A word for what has become of an entry, or for its place in the log.
pub(super) fn is_status(word: &str) -> bool {
    const ENGLISH: &str = "pending waiting tentative replicated confirmed acked acknowledged accepted rejected received sent \
        appended stored saved written persisted persistent durable volatile stable synced flushed executed done ok safe lost stale \
        old new conflict conflicting diverged divergent overwritten truncated deleted missing extra matched matches matching match \
        copied created local disk memory flight inflight head tail last latest prev next here";
    // Spanish and Portuguese, without the endings for gender and number.
    const STEMS: &str = "confirmad confirmar confirmação comprometid consolidad comitad efetivad pendient pendent esper aguardand \
        aplicad aplicar replicad replicar aceptad aceit rechazad rejeitad recibid recebid enviad añadid anexad almacenad armazenad \
        guardad gravad salv persistid ejecutad executad segur insegur perdid obsolet antigu antig viej velh nuev nov conflict conflit \
        conflictiv conflitant divergent sobrescrit truncad borrad apagad descartad copiad disc memori memóri últim";
    const CHINESE: &str = "应用 确认 复制 同步 持久 冲突 覆盖 丢失 安全 过期 等待 最新";

    let word = word.to_lowercase();
    if word.starts_with(is_wide) {
        return word.starts_with(['已', '未', '待', '尚'])
            || has_one_of(&word, CHINESE)
            || is_one_of(&word, "新 旧");
    }
    let stem = word.trim_end_matches('s').trim_end_matches(['a', 'e', 'o']);
    let is_known = is_one_of(word.trim_start_matches("un"), ENGLISH)
        || is_one_of(stem, STEMS)
        || is_one_of(&word, STEMS);
    is_known && !word.contains(char::is_numeric)
}

pub(super) fn names_time(word: &str) -> bool {
    word.contains("时间")
        || (is_one_of(word, "time timestamp ts hora horas") && !word.contains(char::is_numeric))
}

pub(super) fn is_yes_or_no(word: &str) -> bool {
    is_one_of(word, "true false yes no sí si sim não nao 是 否")
}

/// A word before a status, a time or a pointer, as in "not yet replicated" or `t=5s`.
pub(super) fn leads_to_mark(word: &str) -> bool {
    let words = "not yet still already only at after in on no sin aún todavía ya por en hace não nao sem ainda já em às há \
        status state estado 状态 t cmd command data ptr";
    is_one_of(word, words) && !word.contains(char::is_numeric)
}

pub(super) fn is_time_unit(word: &str) -> bool {
    is_one_of(
        word,
        "ns us µs μs ms s sec secs second seconds seg segundos min h 秒 毫秒",
    )
}
