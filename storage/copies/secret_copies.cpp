#include "storage/copies/secret_copies.hpp"

#include "storage/plain_file.hpp"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <unistd.h>

namespace jindou::storage {

namespace {

constexpr const char* names[]
  = {"/manager.token", "/look.secret", "/operate.secret"};

/// The size of the read buffer. It is much larger than any valid secret file.
constexpr std::size_t bytes_max = 64 << 10;

result<void> copy_one(const std::string& from, const std::string& to) {
  auto source = plain_file::open(from, plain_file::mode::read);
  if (!source && source.error().what == fault::not_found)
    return {};
  if (!source)
    return source.error();
  byte_vector bytes(bytes_max);
  auto n = source->read(bytes);
  if (!n)
    return n.error();
  auto draft = to + ".new";
  // An interrupted copy may have left this temporary file.
  ::unlink(draft.c_str());
  auto target = plain_file::open(draft, plain_file::mode::create);
  if (!target)
    return target.error();
  if (auto done = target->write(byte_span{bytes}.first(*n)); !done)
    return done;
  if (auto done = target->sync(); !done)
    return done;
  if (std::rename(draft.c_str(), to.c_str()) != 0)
    return system_error(errno, "rename " + draft);
  return {};
}

} // namespace

result<void> copy_secrets(const std::string& from, const std::string& to) {
  for (std::string name : names) {
    std::error_code ignored;
    if (std::filesystem::exists(to + name, ignored))
      continue;
    if (auto done = copy_one(from + name, to + name); !done)
      return done;
  }
  return sync_folder(to);
}

void drop_secrets(const std::string& dir) {
  for (std::string name : names)
    ::unlink((dir + name).c_str());
}

} // namespace jindou::storage
