// Command containers prints what Docker Compose or Kubernetes would start, as lines for a shell:
//
//	containers compose.yaml          with the volumes as they are
//	containers chart.yaml SECRETS    what helm template printed. Volumes are made in ./volumes, from
//	                                 the files in SECRETS/NAME
//
// Each line is "container KIND NAME UID:GID ENVIRONMENT MOUNTS COMMAND...", where KIND is init, main or
// ready (the probe).
package main

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

const entrypoint = "/abad" // of the image

func main() {
	log.SetFlags(0)
	var err error
	switch len(os.Args) {
	case 2:
		err = compose(os.Args[1])
	case 3:
		err = chart(os.Args[1], os.Args[2])
	default:
		log.Fatal("usage: containers FILE [SECRETS]")
	}
	if err != nil {
		log.Fatal(err)
	}
}

func line(kind, name, user string, env, mounts, command []string) {
	slices.Sort(env)
	words := []string{kind, name, user, strings.Join(env, " "), strings.Join(mounts, " ")}
	for i, w := range append(words, command...) {
		if i == 0 {
			fmt.Print("container")
		}
		fmt.Print(" '", strings.ReplaceAll(w, "'", `'\''`), "'")
	}
	fmt.Println()
}

func compose(file string) error {
	options, err := cli.NewProjectOptions([]string{file}, cli.WithOsEnv)
	if err != nil {
		return err
	}
	project, err := options.LoadProject(context.Background())
	if err != nil {
		return err
	}
	for _, name := range project.ServiceNames() {
		s := project.Services[name]
		var env, mounts []string
		for k, v := range s.Environment {
			env = append(env, k+"="+*v)
		}
		for _, v := range s.Volumes {
			mounts = append(mounts, v.Source+":"+v.Target)
		}
		line("main", name, s.User, env, mounts, append([]string{entrypoint}, s.Command...))
		line("ready", name, s.User, env, mounts, s.HealthCheck.Test[1:]) // after CMD
	}
	return nil
}

func chart(file, secrets string) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	settings := map[string]core.ConfigMap{}
	var sets []apps.StatefulSet
	for _, document := range bytes.Split(data, []byte("\n---\n")) {
		var m core.ConfigMap
		var s apps.StatefulSet
		if err := yaml.Unmarshal(document, &m); err == nil && m.Kind == "ConfigMap" {
			settings[m.Name] = m
		}
		if err := yaml.Unmarshal(document, &s); err == nil && s.Kind == "StatefulSet" {
			sets = append(sets, s)
		}
	}
	for _, s := range sets {
		pod, name := s.Spec.Template.Spec, s.Name+"-0."+s.Spec.ServiceName
		user := fmt.Sprintf("%d:%d", *pod.SecurityContext.RunAsUser, *pod.SecurityContext.RunAsGroup)
		group := int(*pod.SecurityContext.FSGroup)
		volume := func(v string) string { return filepath.Join("volumes", name, v) }
		for _, v := range s.Spec.VolumeClaimTemplates {
			if err := directory(volume(v.Name), group, 0o775|os.ModeSetgid); err != nil {
				return err
			}
		}
		for _, v := range pod.Volumes {
			if err := directory(volume(v.Name), group, 0o750); err != nil {
				return err
			}
			old, _ := filepath.Glob(volume(v.Name) + "/*")
			for _, path := range old {
				if err := os.Remove(path); err != nil {
					return err
				}
			}
			for _, source := range v.Projected.Sources {
				files := map[string][]byte{}
				if source.ConfigMap != nil {
					for k, text := range settings[source.ConfigMap.Name].Data {
						files[k] = []byte(text)
					}
				}
				if source.Secret != nil {
					for _, item := range source.Secret.Items {
						if files[item.Path], err = os.ReadFile(filepath.Join(secrets, source.Secret.Name, item.Key)); err != nil {
							return err
						}
					}
				}
				for path, data := range files {
					path = filepath.Join(volume(v.Name), path)
					if err := os.WriteFile(path, data, os.FileMode(*v.Projected.DefaultMode)); err != nil {
						return err
					}
					if err := os.Chown(path, 0, group); err != nil {
						return err
					}
				}
			}
		}
		print := func(kind string, c core.Container, command []string) {
			var env, mounts []string
			for _, e := range c.Env {
				env = append(env, e.Name+"="+e.Value)
			}
			for _, m := range c.VolumeMounts {
				mounts = append(mounts, volume(m.Name)+":"+m.MountPath)
			}
			line(kind, name, user, env, mounts, command)
		}
		for _, c := range pod.InitContainers {
			print("init", c, append([]string{entrypoint}, c.Args...))
		}
		for _, c := range pod.Containers {
			print("main", c, append([]string{entrypoint}, c.Args...))
			print("ready", c, c.ReadinessProbe.Exec.Command)
		}
	}
	return nil
}

// directory makes a volume as Kubernetes does for a pod with an fsGroup.
func directory(path string, group int, mode os.FileMode) error {
	if err := os.MkdirAll(path, 0o700); err != nil {
		return err
	}
	if err := os.Chown(path, 0, group); err != nil {
		return err
	}
	return os.Chmod(path, mode)
}
