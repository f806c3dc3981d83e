#pragma once

#include "actors/basics/moderation/word_list.hpp"
#include "configs/src/config_error.hpp"
#include "messages/options.hpp"

#include <memory>
#include <string>

namespace jindou::app {

/// Reads and checks the file of `moderation.words-file`.
result<moderation::word_list, configs::config_error>
read_words_file(const option_sections::moderation& rules);

/// The word list that the user actors and the HTTP calls of a node share.
class node_words {
public:
  /// Reads the file, at the start and at a reload. After an error, the previous
  /// list stays in use. It logs the warnings about single lines.
  result<void, configs::config_error>
  load(const option_sections::moderation& rules);

  moderation::shared_words_ptr shared() const {
    return current_;
  }

private:
  std::shared_ptr<moderation::shared_words> current_;
};

} // namespace jindou::app
