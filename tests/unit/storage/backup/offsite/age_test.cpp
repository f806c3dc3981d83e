#include "messages/system/crypto.hpp"
#include "messages/text/text_encoding.hpp"
#include "storage/backup/offsite/age/age_stream.hpp"
#include "storage/backup/offsite/age/primitives.hpp"
#include "storage/backup/offsite/format/object_codec.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

namespace jindou::storage::offsite {
namespace {

constexpr std::size_t sizes_around_chunks[]{
  0, 1, age_chunk_bytes, age_chunk_bytes + 1, 2 * age_chunk_bytes};

result<std::string> age_decrypted(const age_key& key, std::string_view file) {
  std::string res;
  const auto done = read_age_file(key, file, [&res](std::string_view x) {
    res += x;
    return result<void>{};
  });
  if (!done)
    return done.error();
  return res;
}

std::string age_encrypted(const age_key& key, std::string_view plain) {
  age_writer out{key};
  out.add(plain.substr(0, plain.size() / 3));
  out.add(plain.substr(plain.size() / 3));
  return *out.finish();
}

class age_test : public testing::Test {
protected:
  /// Runs a line of the shell beside the file `key`, and returns its output.
  std::string piped(const std::string& line, const std::string& input = {}) {
    std::ofstream{dir / "key"} << key_file_text(key);
    std::ofstream{dir / "in"} << input;
    const auto all = "cd " + dir.path() + " && (" + line + ") <in >out 2>err";
    // NOLINTNEXTLINE(*-mt-unsafe,*-command-processor): one thread, no input
    EXPECT_EQ(std::system(all.c_str()), 0) << line;
    return *read_whole_file(dir / "out", 1 << 20);
  }

  jindou::test::temp_folder dir;
  age_key key = *new_age_key();
};

TEST_F(age_test, the_program_age_reads_what_the_node_writes) {
  for (const auto size : sizes_around_chunks) {
    const auto plain = random_bytes(size);
    EXPECT_TRUE(piped("age -d -i key", age_encrypted(key, plain)) == plain)
      << size;
  }
}

TEST_F(age_test, reads_what_the_program_age_writes_for_its_own_key) {
  key = *parse_key_file(piped("age-keygen"));
  for (const auto size : sizes_around_chunks) {
    const auto plain = random_bytes(size);
    const auto file = piped(
      "age -r $(age-keygen | age-keygen -y) -r $(age-keygen -y key)", plain);
    EXPECT_TRUE(*age_decrypted(key, file) == plain) << size;
  }
}

TEST_F(age_test, rejects_each_change_each_truncation_and_another_key) {
  const auto file = age_encrypted(key, "text");
  for (std::size_t i = 0; i < file.size(); ++i) {
    auto changed = file;
    changed[i] ^= 1;
    EXPECT_FALSE(age_decrypted(key, changed)) << i;
    EXPECT_FALSE(age_decrypted(key, file.substr(0, i))) << i;
  }
  EXPECT_FALSE(age_decrypted(key, file + 'x'));
  EXPECT_FALSE(age_decrypted(*new_age_key(), file));
  const auto two = age_encrypted(key, std::string(age_chunk_bytes + 1, 'x'));
  EXPECT_FALSE(
    age_decrypted(key, two.substr(0, two.size() - 1 - aead_tag_bytes)));
}

TEST_F(age_test, reads_a_key_file_as_people_save_it) {
  const auto text = key_file_text(key);
  const auto word = text.substr(text.find("AGE-SECRET"), 74);
  const auto replaced = [&text](const std::string& line_break) {
    std::string res;
    for (const auto x : text)
      res += x == '\n' ? line_break : std::string{x};
    return res;
  };
  std::string utf16 = "\xff\xfe";
  for (const auto x : text)
    utf16.append({x, '\0'});
  for (const auto& saved :
       {word, "\xef\xbb\xbf" + word + "\r\n\r\n", "  " + word + " \t\n", utf16,
        lower_case(word), '"' + word + '"', text + text, replaced(" "),
        replaced(""), replaced("\r"), replaced("\\n")})
    EXPECT_EQ(parse_key_file(saved)->secret, key.secret);
  auto mistyped = word;
  mistyped[30] = mistyped[30] == 'Q' ? 'P' : 'Q';
  for (const auto& [saved, cause] :
       {std::pair{mistyped, "wrong character"},
        {word.substr(0, 60), "incomplete"},
        {piped("age-keygen -y key"), "public key"},
        {"# " + word, "no line"},
        {text + key_file_text(*new_age_key()), "several keys"}})
    EXPECT_NE(parse_key_file(saved).error().context.find(cause),
              std::string::npos)
      << cause;
}

TEST_F(age_test, age_and_zstd_open_an_object) {
  for (const auto size : {0, 300'000}) {
    const auto content = random_bytes(static_cast<std::size_t>(size));
    const auto object = *seal_object(key, "a/b", "12ab", content);
    EXPECT_TRUE(piped("age -d -i key | zstd -d", object) == content);
    const auto opened = open_object(key, "a/b", object);
    EXPECT_EQ(opened->previous, "12ab");
    EXPECT_TRUE(opened->content == content);
    EXPECT_EQ(open_object(key, "a/c", object).error().what, fault::corrupt);
  }
}

TEST_F(age_test, opens_an_object_that_follows_the_released_format) {
  const auto object
    = piped(R"((printf '\120\052\115\030\045\0\0\0'; )"
            R"(printf 'jindou-object 1\nname a/b\nprevious 12\n'; zstd -c in))"
            " | age -r $(age-keygen -y key)",
            "content");
  const auto opened = open_object(key, "a/b", object);
  ASSERT_TRUE(opened) << opened.error().context;
  EXPECT_EQ(opened->previous + opened->content, "12content");
}

} // namespace
} // namespace jindou::storage::offsite
