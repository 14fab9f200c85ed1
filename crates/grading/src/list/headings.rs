//! The meaning of a column's heading in the exports of forms and learning platforms, in several
//! languages: a name, a kind of student ID, something that students share, or the lecturer's key.

/// Words that mark a column of names.
const NAME_WORDS: &str = "name surname firstname lastname fullname vorname nachname nom prénom \
    nombre apellido apellidos nome cognome sobrenome naam voornaam achternaam namn förnamn \
    efternamn navn fornavn efternavn etternavn nimi etunimi sukunimi imię nazwisko jméno příjmení \
    имя фамилия фио 姓名 氏名 名前 이름";

/// Words that mark a column of email addresses.
const ADDRESS_WORDS: &str = "email mail emailaddress mailadresse mailadres emailadres courriel \
    correo epost postadress postadresse sähköposti sähköpostiosoite почта почты メール \
    メールアドレス 电子邮件 电子邮件地址 邮箱 이메일";

/// Words that mark a column of user names.
const USER_WORDS: &str = "username login user userid netid benutzername anmeldename utilisateur \
    usuario usuário utente gebruikersnaam логин";

/// Words that mark a column of student numbers by themselves.
const NUMBER_WORDS: &str = "matrikelnummer matrikelnr matriculation matricule matrícula matricola \
    studentnummer studentid sisid orgdefinedid 学号 学籍番号 학번";

/// Words for what several students share, and for people other than the student.
const SHARED_WORDS: &str = "section group team course class institution department tutor teacher \
    instructor lecturer grader marker partner gruppe kurs groupe cours grupo curso gruppo corso \
    groep";

/// Headings of the column that says with which group a student hands in.
const GROUP_WORDS: &str = "group groups team gruppe groupe équipe grupo equipo gruppo groep grupp \
    grupa skupina ryhmä csoport grup группа група グループ 小组 그룹";

/// Words for what describes a hand-in, not its student.
const HAND_IN_WORDS: &str = "response submission question attempt score grade comment comments \
    status state timestamp time date submitted";

/// Other words that occur in headings.
const HEADING_WORDS: &str = "first second third last full given family student who id identifier \
    number no e address sis section group link url hand in handin answer response submission \
    solution online text your what is timestamp time date submitted score grade comment comments \
    line org defined antwort abgabe lösung vollständiger adresse nummer zeitstempel lien réponse \
    complet de d famille numéro identification étudiant horodateur enlace respuesta completo s \
    dirección electrónico número estudiante resposta endereço risposta indirizzo antwoord adres \
    ссылка ответ адрес электронной 链接 リンク 링크";

const ANSWER_WORDS: &str = "answer response solution link antwort lösung réponse respuesta \
    solución resposta risposta antwoord svar vastaus odpowiedź ответ";

/// Words that turn "Answer" into the lecturer's answer.
const KEY_WORDS: &str = "right correct model sample example expected reference key richtige bonne \
    correcte juste correcta correta certa corretta esatta juiste goede rätt riktig oikea poprawna \
    правильный";

/// Words that mark the lecturer's text by themselves.
const LECTURER_WORDS: &str = "feedback musterlösung corrigé retroalimentación 正解 正确答案";

const QUESTION_WORDS: &str = "question frage pregunta questão pergunta domanda vraag fråga kysymys \
    pytanie вопрос";

/// A kind of student ID, from the least to the most certain.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum IdKind {
    /// A plain "ID", which forms also use for the number of the response.
    Plain,
    UserName,
    Address,
    StudentNumber,
}

/// Returns the words of `text` in lower case. A form numbers a repeated heading, as in "Name2", and
/// that number is dropped.
pub(crate) fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty()).map(|word| {
        let word = word.to_lowercase();
        let stem = word.trim_end_matches(|c: char| c.is_ascii_digit());
        let is_numbered = stem.len() < word.len() && is_among(stem, &[NAME_WORDS, ADDRESS_WORDS]);
        if is_numbered { stem.to_string() } else { word }
    })
}

/// Returns `heading` as a person would type it: in lower case, and with single, plain spaces.
pub(super) fn comparable_heading(heading: &str) -> String {
    let visible = heading.to_lowercase().replace(['\u{200b}', '\u{2060}', '\u{feff}'], "");
    visible.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn is_among(word: &str, lists: &[&str]) -> bool {
    lists.iter().flat_map(|list| list.split(' ')).any(|known| known == word)
}

/// Whether `heading` has one of the words in `list`.
pub(crate) fn has(heading: &str, list: &str) -> bool {
    words(heading).any(|word| is_among(&word, &[list]))
}

/// Whether `text` consists of words that are known from headings.
pub(crate) fn is_heading(text: &str) -> bool {
    let lists = [NAME_WORDS, ADDRESS_WORDS, USER_WORDS, NUMBER_WORDS, HEADING_WORDS];
    words(text).next().is_some() && words(text).all(|word| is_among(&word, &lists))
}

/// Whether the column describes something other than the student, as `section_sis_id` does. A
/// longer heading is a form's question, in which such a word may occur in passing.
pub(crate) fn is_about_others(heading: &str) -> bool {
    words(heading).count() <= 4 && (has(heading, SHARED_WORDS) || has(heading, HAND_IN_WORDS))
}

/// Whether the heading only names something that students share, as "Section" does.
pub(super) fn is_shared_heading(heading: &str) -> bool {
    words(heading).all(|word| is_among(&word, &[SHARED_WORDS, GROUP_WORDS, "name"]))
}

/// Whether the column has the name of each student's group, as "Group" and `group_name` do.
pub(super) fn is_group_heading(heading: &str) -> bool {
    has(heading, GROUP_WORDS) && words(heading).all(|it| is_among(&it, &[GROUP_WORDS, "name"]))
}

/// Returns the kind of student ID that a column with this heading holds.
pub(crate) fn id_kind(heading: &str) -> Option<IdKind> {
    let has = |list: &str| has(heading, list);
    let is_student_number = has(NUMBER_WORDS)
        || has("student sis org étudiant estudiante") && has("id number no numéro número")
        || has("id identification") && has("number nummer numéro número");
    let kind = if is_student_number {
        Some(IdKind::StudentNumber)
    } else {
        let kinds = [
            (ADDRESS_WORDS, IdKind::Address),
            (USER_WORDS, IdKind::UserName),
            ("id identifier", IdKind::Plain),
        ];
        kinds.into_iter().find(|(list, _)| has(list) && is_heading(heading)).map(|(_, kind)| kind)
    };
    kind.filter(|_| !is_about_others(heading))
}

pub(super) fn is_name_heading(text: &str) -> bool {
    text.trim().eq_ignore_ascii_case("student")
        || is_heading(text) && has(text, NAME_WORDS) && !is_about_others(text)
}

/// Returns the words and the numbers of a heading such as "Right answer 1".
fn words_and_numbers(heading: &str) -> (Vec<String>, Vec<String>) {
    words(heading).partition(|word| !word.starts_with(|c: char| c.is_ascii_digit()))
}

/// Whether the heading asks for the student's work and says nothing else, as "Link 2" does.
pub(super) fn is_answer_heading(heading: &str) -> bool {
    let (words, _) = words_and_numbers(heading);
    !words.is_empty()
        && words.iter().all(|word| is_heading(word) || is_among(word, &[ANSWER_WORDS]))
}

/// Whether the heading is an answer's, and has a word such as "Link" or "Solution".
pub(super) fn asks_for_work(heading: &str) -> bool {
    is_answer_heading(heading) && has(heading, ANSWER_WORDS)
}

/// Whether the heading says that the lecturer wrote the column. `next` is the heading to its right.
pub(super) fn is_lecturers(heading: &str, next: &str) -> bool {
    let ((own, numbers), (others, next_numbers)) =
        (words_and_numbers(heading), words_and_numbers(next));
    let only = |words: &[String], lists: &[&str]| {
        !words.is_empty() && words.iter().all(|word| is_among(word, lists))
    };
    let is_key = only(&own, &[KEY_WORDS, ANSWER_WORDS]) && has(heading, KEY_WORDS);
    let is_feedback = own.first().is_some_and(|word| is_among(word, &[LECTURER_WORDS]))
        || heading.to_lowercase().ends_with("[feedback]");
    // In a form, "Question 1" holds the answer. In a quiz, "Response 1" follows it.
    let is_question =
        only(&own, &[QUESTION_WORDS]) && only(&others, &[ANSWER_WORDS]) && numbers == next_numbers;
    // Brightspace calls the question "Q Text".
    is_key || is_feedback || is_question || own == ["q", "text"]
}

/// Whether `heading` adds words to the numbered heading `other`, as "Right answer 1" does to
/// "Answer 1".
pub(super) fn qualifies(heading: &str, other: &str) -> bool {
    let ((own, numbers), (others, other_numbers)) =
        (words_and_numbers(heading), words_and_numbers(other));
    !numbers.is_empty()
        && numbers == other_numbers
        && (1..own.len()).contains(&others.len())
        && others.iter().all(|word| own.contains(word))
        && !has(heading, "link url")
}
