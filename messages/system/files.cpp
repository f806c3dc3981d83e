#include "messages/system/files.hpp"

#include <boost/locale/encoding_utf.hpp>

#include <bit>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace jindou {

namespace {

file_result write_then_sync(const std::string& path, int flags,
                            std::string_view rest) {
  const auto fd = ::open(path.c_str(), flags | O_CLOEXEC, 0600);
  if (fd < 0)
    return last_file_error();
  while (!rest.empty()) {
    const auto n = ::write(fd, rest.data(), rest.size());
    if (n >= 0)
      rest.remove_prefix(static_cast<std::size_t>(n));
    else if (errno != EINTR)
      break;
  }
  const auto res
    = rest.empty() && ::fsync(fd) == 0 ? file_result{} : last_file_error();
  ::close(fd);
  return res;
}

} // namespace

std::error_code last_file_error() {
  return {errno, std::generic_category()};
}

file_result replace_file(const std::string& path, std::string_view content) {
  const auto draft = draft_of_file(path);
  // An old draft can be a link, or have a wider mode.
  ::unlink(draft.c_str());
  auto done = write_then_sync(draft, O_WRONLY | O_CREAT | O_EXCL, content);
  if (done && std::rename(draft.c_str(), path.c_str()) != 0)
    done = last_file_error();
  if (!done) {
    ::unlink(draft.c_str());
    return done;
  }
  done = sync_folder(path.substr(0, path.rfind('/') + 1) + '.');
  // Whoever may write to a folder need not be allowed to open it.
  return done || done.error() == std::errc::permission_denied ? file_result{}
                                                              : done;
}

std::string draft_of_file(const std::string& path) {
  return path + ".new";
}

file_result sync_folder(const std::string& path) {
  const auto done = write_then_sync(path, O_RDONLY | O_DIRECTORY, {});
  return done || done.error() == std::errc::invalid_argument ? file_result{}
                                                             : done;
}

/// `iconv` would load a module of the system, which the release archive lacks.
std::string decoded_text(std::string_view bytes) {
  namespace conv = boost::locale::conv;
  const auto is_big_endian = bytes.starts_with("\xfe\xff");
  if ((!is_big_endian && !bytes.starts_with("\xff\xfe"))
      || bytes.size() % 2 != 0)
    return std::string{bytes.substr(bytes.starts_with("\xef\xbb\xbf") ? 3 : 0)};
  std::u16string units((bytes.size() / 2) - 1, u'\0');
  if (is_big_endian == (std::endian::native == std::endian::big))
    std::memcpy(units.data(), bytes.data() + 2, 2 * units.size());
  else
    ::swab(bytes.data() + 2, units.data(), std::ssize(bytes) - 2);
  try {
    return conv::utf_to_utf<char>(units, conv::stop);
  } catch (const conv::conversion_error&) {
    return std::string{bytes};
  }
}

} // namespace jindou
