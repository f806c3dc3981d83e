#include "storage/backup_log/history_note.hpp"

#include "storage/backup_log/log_folder.hpp"
#include "storage/plain_file.hpp"

#include <array>
#include <cerrno>
#include <cstdio>
#include <unistd.h>

namespace jindou::storage::backup_log {

namespace {

std::string path_of_note(const history_note& x) {
  return x.data_dir + "/backup-history";
}

std::string line_of_note(const history_note& x, const std::string& history) {
  return history + ' ' + std::to_string(x.copied_ms) + '\n';
}

} // namespace

result<std::string> history_note::read() const {
  auto file = plain_file::open(path_of_note(*this), plain_file::mode::read);
  if (!file && file.error().what == fault::not_found)
    return std::string{};
  std::array<std::byte, 64> bytes{};
  const auto size = file ? file->read(bytes) : file.error();
  if (!size)
    return size.error();
  const auto text = as_text(std::span{bytes}.first(*size));
  const std::string id{text.substr(0, text.find(' '))};
  return is_history_id(id) && text == line_of_note(*this, id) ? id : "";
}

result<void> history_note::write(const std::string& history) const {
  const auto path = path_of_note(*this);
  const auto draft = path + ".new";
  ::unlink(draft.c_str());
  auto file = plain_file::open(draft, plain_file::mode::create);
  if (!file)
    return file.error();
  auto done = file->write(as_bytes(line_of_note(*this, history)));
  if (done)
    done = file->sync();
  if (done && std::rename(draft.c_str(), path.c_str()) != 0)
    done = system_error(errno, "rename " + draft);
  return done ? sync_folder(data_dir) : done;
}

} // namespace jindou::storage::backup_log
