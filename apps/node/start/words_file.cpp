#include "apps/node/start/words_file.hpp"

#include "configs/src/input/strict_load.hpp"
#include "messages/basics/try.hpp"

#include <spdlog/spdlog.h>

#include <utility>

namespace jindou::app {

result<moderation::word_list, configs::config_error>
read_words_file(const option_sections::moderation& rules) {
  using moderation::word_list;
  const auto& path = rules.words_file;
  const auto text = configs::read_file(path, moderation::file_bytes_max);
  auto words = text ? word_list::parse(*text) : text.error().text;
  if (words)
    return *std::move(words);
  const std::string key = "moderation.words-file";
  return configs::config_error{
    .key = key, .text = key + ": " + path + ": " + words.error()};
}

result<void, configs::config_error>
node_words::load(const option_sections::moderation& rules) {
  const auto& path = rules.words_file;
  if (path.empty())
    return {};
  TRY(words, read_words_file(rules));
  for (const auto& text : words.warnings())
    spdlog::warn("[words-unclear] {}: {}", path, text);
  const auto count = words.size();
  if (!current_)
    current_ = std::make_shared<moderation::shared_words>();
  *current_ = std::make_shared<const moderation::word_list>(std::move(words));
  spdlog::info("[words-loaded] node uses the {} keywords of {}", count, path);
  return {};
}

} // namespace jindou::app
