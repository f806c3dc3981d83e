#include "messages/chat/search/text_folder.hpp"

#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <utf8proc.h>
#include <utility>

namespace jindou::search {

namespace {

using code_point = utf8proc_int32_t;

/// The characters from `first` to `last` are replaced by as many consecutive
/// ones, which begin with `to`. They are dropped if `to` is 0.
struct spelling {
  code_point first;
  code_point last;
  code_point to;
};

/// Spellings that Unicode treats as different, but that people do not. Sorted.
constexpr spelling spellings[]{
  {0xb4, 0xb4, '\''},     // acute accent, typed as an apostrophe
  {0x131, 0x131, 'i'},    // The capital of the Turkish dotless i is I.
  {0x2bb, 0x2bb, '\''},   // turned comma of Uzbek and Hawaiian
  {0x2bc, 0x2bc, '\''},   // letter apostrophe
  {0x610, 0x61a, 0},      // Arabic signs of the Quran
  {0x629, 0x629, 0x647},  // teh marbuta: heh
  {0x640, 0x640, 0},      // tatweel, which only stretches a word
  {0x649, 0x649, 0x64a},  // alef maksura: yeh
  {0x64b, 0x65f, 0},      // vowel signs, and the hamza on a letter
  {0x660, 0x669, '0'},    // Arabic digits
  {0x670, 0x670, 0},      // superscript alef
  {0x671, 0x671, 0x627},  // alef wasla: alef
  {0x6a9, 0x6a9, 0x643},  // Persian kaf
  {0x6cc, 0x6cc, 0x64a},  // Persian yeh
  {0x6d5, 0x6d5, 0x647},  // the base of the Persian heh with yeh
  {0x6d6, 0x6ed, 0},      // more signs of the Quran
  {0x6f0, 0x6f9, '0'},    // Persian digits
  {0x2018, 0x2018, '\''}, // the curly quotes that phones type
  {0x2019, 0x2019, '\''}, {0x201b, 0x201b, '\''}, {0x201c, 0x201c, '"'},
  {0x201d, 0x201d, '"'},  {0x2032, 0x2032, '\''}, // prime
};

/// Returns 0 for a character that is dropped.
code_point respelled(code_point x) {
  if (x < spellings[0].first || x > std::end(spellings)[-1].last)
    return x;
  const auto* at = std::ranges::lower_bound(spellings, x, {}, &spelling::last);
  if (x < at->first)
    return x;
  return at->to == 0 ? 0 : at->to + (x - at->first);
}

/// True for an accent that people often leave out on this letter: the dots of
/// the Russian yo, the dot of the Turkish capital I, and all Greek accents,
/// which a word in capitals does not have.
bool is_optional_accent(code_point letter, code_point accent) {
  return (letter == 0x435 && accent == 0x308)
         || (letter == 'i' && accent == 0x307)
         || (letter >= 0x3b1 && letter <= 0x3c9 && accent >= 0x300
             && accent <= 0x36f);
}

/// True for a folded letter of the Latin, Greek, Cyrillic and Armenian
/// alphabets, and for a combining accent.
bool is_word_letter(char32_t x) {
  return (x >= 'a' && x <= 'z') || (x >= 0x1e00 && x < 0x1f00)
         || (x >= 0xc0 && x <= 0x587 && x != 0xd7 && x != 0xf7);
}

bool is_white_space(code_point x) {
  return x <= ' ' || (x >= 0x7f && x <= 0xa0) || x == 0x1680
         || (x >= 0x2000 && x <= 0x200a) || x == 0x2028 || x == 0x2029
         || x == 0x202f || x == 0x205f || x == 0x3000;
}

struct text_character {
  code_point code = ' ';
  std::size_t size = 1;
};

/// Returns a space for every kind of white space.
text_character first_character(std::string_view text) {
  unsigned code = static_cast<unsigned char>(text.front());
  const auto size = code < 0x80 ? 1 : wire::utf8_size(text);
  if (size == 0)
    return {};
  if (size > 1)
    code &= 0xffU >> (size + 1);
  for (const auto c : text.substr(1, size - 1))
    code = code << 6 | (static_cast<unsigned char>(c) & 0x3fU);
  const auto res = static_cast<code_point>(code);
  return {is_white_space(res) ? ' ' : res, size};
}

/// The decomposed and folded characters of one cluster.
class cluster {
public:
  /// Returns false if `x` must begin the next cluster.
  bool add(code_point x);

  std::span<const code_point> composed();

private:
  /// Unicode promises that no character decomposes into more.
  static constexpr std::size_t parts_max = 18;

  /// No language needs more, and sorting the accents takes quadratic time.
  static constexpr std::size_t size_max = 32;

  void push(code_point x);

  std::array<code_point, size_max + parts_max> codes_;
  std::size_t size_ = 0;
};

/// True if a character whose first part is `part` joins the one before it. The
/// Korean letters that stand alone, as in an emoticon, form no syllable.
bool joins_cluster(code_point x, code_point part) {
  const auto category = utf8proc_category(part);
  return (x >= 0x1160 && x <= 0x11ff) || category == UTF8PROC_CATEGORY_MN
         || category == UTF8PROC_CATEGORY_MC
         || category == UTF8PROC_CATEGORY_ME;
}

bool cluster::add(code_point x) {
  constexpr auto nfkc_casefold = static_cast<utf8proc_option_t>(
    UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
  // The acute accent would decompose into a space and a combining accent.
  x = respelled(x);
  std::array<code_point, parts_max> parts;
  const auto count = x == 0
                       ? 0
                       : utf8proc_decompose_char(x, parts.data(), parts_max,
                                                 nfkc_casefold, nullptr);
  if (count <= 0 || std::cmp_greater(count, parts_max))
    return true;
  if (size_ != 0 && (size_ >= size_max || !joins_cluster(x, parts[0])))
    return false;
  for (const auto part : std::span{parts}.first(count))
    push(respelled(part));
  return true;
}

/// Keeps the accents in their canonical order.
void cluster::push(code_point x) {
  if (x == 0 || (size_ != 0 && is_optional_accent(codes_[0], x)))
    return;
  auto rank
    = [](code_point of) { return utf8proc_get_property(of)->combining_class; };
  auto at = size_++;
  for (; at > 0 && rank(x) != 0 && rank(codes_[at - 1]) > rank(x); --at)
    codes_[at] = codes_[at - 1];
  codes_[at] = x;
}

std::span<const code_point> cluster::composed() {
  auto size = static_cast<utf8proc_ssize_t>(size_);
  if (size > 1)
    size = utf8proc_normalize_utf32(
      codes_.data(), size,
      static_cast<utf8proc_option_t>(UTF8PROC_COMPOSE | UTF8PROC_STABLE));
  return std::span{codes_}.first(std::max<utf8proc_ssize_t>(size, 0));
}

/// True for ASCII and the common Chinese characters. They never join a cluster,
/// and Unicode changes none of them except the capitals.
bool is_plain_character(code_point x) {
  return x < 0x80 || (x >= 0x4e00 && x <= 0x9fff);
}

struct typed_letter {
  char32_t code;
  std::string_view typed;
};

/// The Latin letters with a stroke, and the ligatures. Unicode does not
/// decompose them.
constexpr typed_letter typed_letters[]{
  {U'æ', "ae"}, {U'ð', "d"}, {U'ø', "o"},  {U'þ', "th"}, {U'đ', "d"},
  {U'ħ', "h"},  {U'ł', "l"}, {U'œ', "oe"}, {U'ŧ', "t"},
};

/// True for an accent that has no composed form with its letter, such as the
/// stress mark of Russian, and for the vowel points of Hebrew.
bool is_separate_accent(char32_t x) {
  return (x >= 0x300 && x <= 0x36f)
         || (x >= 0x591 && x <= 0x5c7
             && utf8proc_category(static_cast<utf8proc_int32_t>(x))
                  == UTF8PROC_CATEGORY_MN);
}

char32_t base_letter_of(char32_t x) {
  std::array<utf8proc_int32_t, 4> parts{};
  utf8proc_decompose_char(static_cast<utf8proc_int32_t>(x), parts.data(),
                          parts.size(), UTF8PROC_DECOMPOSE, nullptr);
  return static_cast<char32_t>(parts[0]);
}

/// Returns the ASCII letters that people type for `x`, or "" if `x` is an
/// accent itself. Returns no value if `x` has no accent. In Japanese, Korean,
/// Thai, the Indian scripts and the Cyrillic short i, a mark makes another
/// letter, so it is no accent. A change of these rules needs a new
/// `index_format`.
/// Shape: `x` is from a folded and composed text.
std::optional<std::string_view> unaccented(char32_t x) {
  constexpr std::string_view ascii = "abcdefghijklmnopqrstuvwxyz";
  if (is_separate_accent(x))
    return "";
  if ((x < 0xc0 || x > 0x24f) && (x < 0x1e00 || x > 0x1eff))
    return std::nullopt;
  const auto base = base_letter_of(x);
  if (base >= 'a' && base <= 'z')
    return ascii.substr(base - 'a', 1);
  const auto* at = std::ranges::find(typed_letters, base, &typed_letter::code);
  if (at == std::end(typed_letters))
    return std::nullopt;
  return at->typed;
}

} // namespace

std::size_t space_size(std::string_view text) {
  const auto [code, size] = first_character(text);
  return code == ' ' ? size : 0;
}

std::string_view unicode_version() {
  return utf8proc_unicode_version();
}

text_folder::text_folder(std::string_view text, accents mode)
    : text_(text), mode_(mode) {
  folded.reserve(text.size() + 8);
}

void text_folder::next() {
  const auto [first, size] = first_character(text_.substr(at_));
  at_ += size;
  auto following = [this] {
    return done() ? text_character{} : first_character(text_.substr(at_));
  };
  auto x = following();
  if (first == ' ' || (is_plain_character(first) && is_plain_character(x.code)))
    return append(first >= 'A' && first <= 'Z' ? first + 32 : first);
  cluster all;
  all.add(first);
  for (; !is_plain_character(x.code) && all.add(x.code); x = following())
    at_ += x.size;
  for (const auto code : all.composed())
    append_by_mode(code);
}

void text_folder::append_by_mode(char32_t code) {
  const auto typed = unaccented(code);
  has_accents = has_accents || typed;
  if (!typed || mode_ == accents::kept)
    return append(code);
  for (const auto letter : *typed)
    append(letter);
}

void text_folder::append(char32_t code) {
  const auto letter = is_word_letter(code);
  if ((code == ' ' || (letter && !in_word_)) && !folded.ends_with(' '))
    folded += ' ';
  if (code != ' ')
    wire::append_utf8(folded, code);
  in_word_ = letter;
}

} // namespace jindou::search
